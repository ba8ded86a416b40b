# Installers of the window: `npm run package`. RELEASING.md explains them.
appId: raft-lab.desktop
productName: Raft Lab
copyright: MIT licence
# A .deb must name a page. Put that of your own copy here, if it has one.
extraMetadata:
  homepage: https://raft.github.io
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
# Nodes are processes of their own, and start from plain files. GTK cannot read the icon in the archive.
asarUnpack:
  - out/main/node.cjs
  - out/main/raftNode.cjs
  - out/main/**/*.png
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
  # package.json's desktopName names the desktop entry, its StartupWMClass and the Wayland app ID. Electron takes the
  # X11 class from desktopName too, but before 41.6 from the package's name, so the two names must agree.
  syncDesktopName: true
  icon: src/main/electron/icons
  category: Development
  synopsis: A lab for Raft election timeouts
  maintainer: Raft Lab contributors
deb:
  # A `depends` list would replace electron-builder's own. On Ubuntu 24.04, libasound2 is a virtual package, for which
  # apt may pick an incomplete emulation.
  fpm: [-d, libgbm1, -d, libasound2t64 | libasound2]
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
