import { main } from './lib/project.mjs';
import { setUp } from './lib/setup.mjs';

// package.json runs this three times: `build` is for people, `prepack` for whoever packs, `preprepare` for
// `npm install git+…`. The usual `prepare` would have npm warn everybody who installs the package.
await main(setUp);
