# Installers of the window: `npm run package`. docs/releases.md explains them.
appId: raft-lab.desktop
productName: Raft Lab
copyright: MIT licence
# A .deb must name a page. Put that of your own copy here, if it has one.
extraMetadata:
  homepage: https://raft.github.io
  # By this desktops find the icon of a window.
  desktopName: raft-lab-desktop.desktop
directories:
  output: dist/desktop
  buildResources: packaging
# All is bundled: no node_modules goes in.
files:
  - package.json
  - LICENSE
  - out/main
  - out/preload
  - out/renderer
  - scenarios
  - '!out/main/cli.js'
  - '!out/main/*.cache'
  - '!**/*.map'
  - '!node_modules'
asar: true
# Nodes are processes of their own, and start from plain files.
asarUnpack:
  - out/main/node.cjs
  - out/main/raftNode.cjs
npmRebuild: false
# As Electron's security checklist asks: the program runs this app and nothing else.
electronFuses:
  runAsNode: false
  # The app has no cookies, and their encryption makes macOS ask for Keychain access.
  enableCookieEncryption: false
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  grantFileProtocolExtraPrivileges: false
  resetAdHocDarwinSignature: true
artifactName: raft-lab-${version}-${os}-${arch}.${ext}
linux:
  target: [deb, AppImage]
  executableName: raft-lab-desktop
  syncDesktopName: true
  category: Development
  synopsis: A lab for Raft election timeouts
  maintainer: Raft Lab contributors
mac:
  target: [dmg]
  category: public.app-category.developer-tools
  hardenedRuntime: true
win:
  target: [nsis]
nsis:
  oneClick: false
  perMachine: false
publish: null
