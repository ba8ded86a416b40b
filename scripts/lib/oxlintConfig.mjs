/**
 * The rules of an ESLint configuration as a configuration for Oxlint, for every file but Vue components. Oxlint refuses
 * a rule that it does not implement, so no rule is lost in silence.
 *
 * @param {readonly { files?: unknown, ignores?: string[], rules?: Record<string, unknown> }[]} blocks
 */
export function oxlintConfig(blocks) {
  const rulesOf = (/** @type {(typeof blocks)[number]} */ block) => Object.entries(block.rules ?? {});
  const enabled = new Set(
    blocks
      .flatMap(rulesOf)
      .filter(([name, setting]) => !name.startsWith('vue/') && !isOff(setting))
      .map(([name]) => name),
  );
  return {
    plugins: ['typescript', 'import'],
    // ESLint has this rule only in a plugin.
    rules: { 'import/no-mutable-exports': 'error' },
    categories: { correctness: 'off' },
    options: { typeAware: true },
    ignorePatterns: ['**/*.vue', ...blocks.flatMap((block) => block.ignores ?? [])],
    overrides: blocks.map((block) => ({
      files: block.files ?? ['**/*'],
      rules: Object.fromEntries(rulesOf(block).filter(([name]) => enabled.has(name))),
    })),
  };
}

/** @param {unknown} setting a severity, or an array that starts with one */
function isOff(setting) {
  const [severity] = [setting].flat();
  return severity === 'off' || severity === 0;
}
