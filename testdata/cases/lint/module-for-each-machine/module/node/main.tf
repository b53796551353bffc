variable "name" { type = string }
variable "boot" { type = string }
variable "image" { type = string }
variable "tags" { type = map(string) }
terraform {
  required_providers {
    aws = {
      source = "hashicorp/aws"
      version = "~> 5.60"
    }
  }
}
data "aws_ami" "a" {
  filter {
    name = "name"
    values = [var.image]
  }
}
resource "aws_instance" "n" {
  ami = data.aws_ami.a.id
  instance_type = "m5.large"
  user_data_base64 = var.boot
  tags = merge(var.tags, { Name = var.name })
  volume_tags = var.tags
  lifecycle {
    ignore_changes = [user_data_base64]
  }
}
output "id" { value = aws_instance.n.id }
