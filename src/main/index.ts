import { join } from 'node:path';
import { registerAppScheme } from './electron/appScheme';
import { launch } from './electron/launch';
import { selfTest, wantsSelfTest } from './electron/selfTest';

const OUT = join(import.meta.dirname, '..');

registerAppScheme();
// Not awaited: Electron becomes ready only when this module has been evaluated.
if (wantsSelfTest(process.argv)) void selfTest(OUT, process.argv);
else void launch(OUT);
