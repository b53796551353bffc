# A version tag publishes the archives, checksums, bills of materials, images, the install script and the
# Krew manifest. All of them name the repository that this runs in. Tag only a commit on which the workflow
# test has passed.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with: {fetch-depth: 0, persist-credentials: false}
    - uses: actions/setup-go@d8cbb8045d7f43706b9177cceb36c1f91a6644d5 # v7.1.0
      # The version in go.mod is a minimum. Given that file, the action installs exactly that patch release.
      with: {go-version: "1.27", check-latest: true, cache: false}
    - run: go run -C hack/release . -version "$GITHUB_REF_NAME" -out ../../dist
    - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
      with:
        name: release
        path: |
          dist/rollout-pin*
          dist/checksums.txt
          dist/install.sh
          dist/image
        if-no-files-found: error
  # Only this job can write, and it runs none of the project's code.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      packages: write
      id-token: write # to sign the attestations
      attestations: write
    steps:
    - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
      with: {name: release}
    - name: Verify the files
      run: sha256sum -c checksums.txt
    - name: Push the image
      id: image
      env:
        TOKEN: ${{ github.token }}
      run: |
        name=ghcr.io/${GITHUB_REPOSITORY,,}
        image=$name:$GITHUB_REF_NAME
        # By default, skopeo needs XDG_RUNTIME_DIR, which a runner may lack.
        export REGISTRY_AUTH_FILE=$RUNNER_TEMP/auth.json
        skopeo login --username "$GITHUB_ACTOR" --password-stdin ghcr.io <<<"$TOKEN"
        # skopeo may rewrite the index, so its digest is known only after the push.
        skopeo copy --all --digestfile "$RUNNER_TEMP/digest" oci:image "docker://$image"
        digest=$(cat "$RUNNER_TEMP/digest")
        echo "$image@$digest" >rollout-pin_image.txt
        sha256sum rollout-pin_image.txt >>checksums.txt
        echo "name=$name" >>"$GITHUB_OUTPUT"
        echo "digest=$digest" >>"$GITHUB_OUTPUT"
    # Most of GitHub's plans offer attestations only to public repositories, so a private fork releases without them.
    - name: Attest the files
      if: ${{ !github.event.repository.private }}
      uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
      with: {subject-checksums: checksums.txt}
    - name: Attest the image
      if: ${{ !github.event.repository.private }}
      uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
      with:
        subject-name: ${{ steps.image.outputs.name }}
        subject-digest: ${{ steps.image.outputs.digest }}
    - name: Create the release
      env:
        GH_TOKEN: ${{ github.token }}
        PRERELEASE: ${{ contains(github.ref_name, '-') }}
      run: |
        docs=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME/docs
        notes="In Cluster API and HyperShift, a one-line edit can replace every machine of a node pool. This kubectl plugin tells you before you merge.

        Read how to [install and verify]($docs/install.md) this release, and what to do [after an upgrade]($docs/upgrading.md)."
        gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --notes "$notes" --generate-notes \
          --prerelease="$PRERELEASE" rollout-pin* install.sh checksums.txt
  # Only the repository that owns the name in the Krew index sets this variable.
  krew:
    needs: publish
    if: vars.KREW_INDEX == 'true' && !contains(github.ref_name, '-')
    runs-on: ubuntu-24.04
    steps:
    - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
      with: {persist-credentials: false}
    - name: Name this repository in the template
      run: sed "s|[$]REPOSITORY|$GITHUB_SERVER_URL/$GITHUB_REPOSITORY|" krew/rollout-pin.yaml.tmpl >.krew.yaml
    - uses: rajatjindal/krew-release-bot@c970b8a8f6dbc2f2285a26e3ae160903b87002c3 # v0.0.51
      env:
        # Without it, the bot shares GitHub's low rate limit with everybody on the runner's address.
        GITHUB_TOKEN: ${{ github.token }}
