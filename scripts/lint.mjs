import { ESLint } from 'eslint';

// Each .vue script that the parser sees for the first time changes the TypeScript program, which discards every type
// computed so far. Parsing them all first, with no rules, lets the real pass share one type checker.
await new ESLint({ ruleFilter: () => false }).lintFiles('src/**/*.vue');

process.argv.push('.');
await import(new URL('../node_modules/eslint/bin/eslint.js', import.meta.url).href);
