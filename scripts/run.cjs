// Starts the script that `npm run` names. An old Node cannot parse or link the scripts themselves, so this file checks
// the version first.
require('./lib/nodeVersion.cjs').requireSupported();
require('./lib/runScript.cjs');
