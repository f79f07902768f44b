packages:
  - client
  - server
  - shared
  - test

# The pinned pnpm is a dev dependency, but other pnpm versions may still run the install.
pmOnFail: ignore
# Without this, an offline install can hang for minutes.
trustLockfile: true
saveExact: true
allowBuilds:
  pnpm: true
  # A database that y-websocket 1.5 can use; our conformance tests only need its client.
  leveldown: false
  # An optional accelerator for automerge-repo, which only tests use.
  cbor-extract: false
# pdf.js needs it only to draw in Node.
overrides:
  pdfjs-dist>@napi-rs/canvas: "-"
patchedDependencies:
  "@tiptap/y-tiptap@3.3.3": patches/@tiptap__y-tiptap@3.3.3.patch
  # Saves processor time (docs/testing.md), and leaves out a command that Firefox ESR lacks.
  playwright-core@1.66.1: patches/playwright-core@1.66.1.patch
  virtua@0.56.1: patches/virtua@0.56.1.patch
