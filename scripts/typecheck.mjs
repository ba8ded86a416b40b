import { createRequire } from 'node:module';
import { run } from 'vue-tsc';

// The bridge runs vue-tsc on TypeScript's native checker, which is faster. ESLint needs the `typescript` package.
run(createRequire(import.meta.url).resolve('typescript-native-bridge/lib/tsc'));
