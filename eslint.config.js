import { posix } from 'node:path';
import prettier from 'eslint-config-prettier';
import vue from 'eslint-plugin-vue';
import tseslint from 'typescript-eslint';

/**
 * The parts of src, each with the other parts that it may import (see docs/architecture.md).
 *
 * @type {Record<string, string[]>}
 */
const parts = {
  shared: [],
  node: ['shared'],
  lab: ['shared', 'node'],
  service: ['shared', 'lab'],
  terminal: ['shared', 'lab', 'service'],
  tools: ['shared', 'node', 'lab', 'service', 'terminal'],
  main: ['shared', 'lab', 'service', 'terminal'],
  preload: ['shared'],
  renderer: ['shared'],
};
/**
 * The folders of a part. Each may import only the folders before it.
 *
 * @type {Record<string, string[]>}
 */
export const folders = {
  shared: [
    'basics',
    'delays',
    'cluster',
    'safety',
    'systems',
    'files',
    'experiment',
    'settings',
    'results',
    'scenario',
    'predict',
    'verdict',
    'sweep',
    'reference',
    'diagnosis',
    'figures',
    'contract',
    'migrations',
    'pools',
    'blocks',
    'report',
  ],
  lab: [
    'basics',
    'statistics',
    'threads',
    'spawn',
    'linearizability',
    'safety',
    'cluster',
    'systems',
    'faults',
    'trial',
    'runs',
    'processes',
    'simulation',
    'predict',
    'compare',
    'sweep',
    'replay',
    'report',
  ],
  service: ['preferences', 'windows', 'cluster', 'jobs'],
  terminal: ['io', 'commandLine', 'flags'],
  tools: ['advisor', 'check', 'diagnose', 'watch', 'scenarios', 'reproduce', 'workers'],
  renderer: [
    'basics',
    ...[
      'view',
      'cluster',
      'preferences',
      'export',
      'scenario',
      'logs',
      'safety',
      'measurement',
      'timeline',
      'tuning',
      'runs',
      'experiments',
      'diagnosis',
      'advisor',
      'subject',
      'reference',
    ].map((name) => `state/${name}`),
    'actions',
    ...[
      'ui',
      'labels',
      'blocks',
      'charts',
      'measurement',
      'curve',
      'ring',
      'logs',
      'timeline',
      'history',
      'safety',
      'manual',
      'tuning',
    ].map((name) => `widgets/${name}`),
    ...['live', 'learn', 'runs', 'experiments', 'advisor', 'diagnose', 'reference'].map(
      (name) => `screens/${name}`,
    ),
    'shell',
  ],
};

/**
 * @param {string} from the importing folder
 * @param {readonly string[]} others that it must not import
 * @param {string} message
 * @param {string} [up] the way from the importing file to where these others are
 */
const refused = (from, others, message, up = '(\\.\\./)+') =>
  others.map((other) => ({ regex: `^${up}${other}(/|$)`, message: `${from} ${message}` }));

const STYLE_TEXT = {
  name: 'node:util',
  importNames: ['styleText'],
  message: 'Use terminal/io/colours.ts, which decides whether output is coloured.',
};

/**
 * Per folder, the files that work in a cluster's own time, which may pass slower than the machine's.
 *
 * @type {Record<string, string>}
 */
const IN_CLUSTER_TIME = {
  'src/lab/cluster': '*.ts',
  'src/lab/faults': '*.ts',
  'src/lab/processes': '{faultScheduler,stabiliser,trial*,unequalLogs,waiting}.ts',
};
const MACHINE_CLOCK = {
  regex: '/basics/(time|wait)$',
  importNames: ['monotonicMs', 'sleepUntil'],
  message: 'Use the cluster’s clock.',
};

const arrows = Object.entries(parts).flatMap(([part, allowed]) => {
  const outside = refused(
    `src/${part}`,
    Object.keys(parts).filter((other) => other !== part && !allowed.includes(other)),
    `may import only from: ${['itself', ...allowed].join(', ')}.`,
  );
  /** @type {(files: string[], patterns: object[]) => import('eslint').Linter.Config} */
  const rule = (files, patterns) => ({
    files,
    rules: { 'no-restricted-imports': ['error', { patterns, paths: [STYLE_TEXT] }] },
  });
  return [
    rule([`src/${part}/**/*.{ts,vue}`], outside),
    ...(folders[part] ?? []).flatMap((folder, place, all) => {
      const later = all.slice(place + 1).map((other) => posix.relative(folder, other).replaceAll('.', '\\.'));
      const from = `src/${part}/${folder}`;
      const patterns = (/** @type {string} */ up) => [
        ...outside,
        ...refused(from, later, 'may import only folders before it.', up),
      ];
      return [
        rule([`${from}/*.{ts,vue}`], patterns('')),
        rule([`${from}/*/*.{ts,vue}`], patterns('\\.\\./')),
        ...(from in IN_CLUSTER_TIME
          ? [rule([`${from}/${IN_CLUSTER_TIME[from]}`], [...patterns(''), MACHINE_CLOCK])]
          : []),
      ];
    }),
  ];
});

/** Tests need no type annotations, so the rules about untyped values apply only to the source. */
const annotationRules = [
  'no-non-null-assertion',
  'no-unsafe-argument',
  'no-unsafe-assignment',
  'no-unsafe-call',
  'no-unsafe-class-instance-assignment',
  'no-unsafe-enum-assignment',
  'no-unsafe-member-access',
  'no-unsafe-return',
].map((name) => `@typescript-eslint/${name}`);

/** Rules of the strict preset that Oxlint does not implement, and that could therefore check only Vue components. */
const NOT_IN_OXLINT = [
  '@typescript-eslint/no-unnecessary-type-annotations',
  '@typescript-eslint/no-unsafe-in',
  '@typescript-eslint/no-unsafe-never',
  '@typescript-eslint/no-unused-destructure-type-properties',
  '@typescript-eslint/restrict-comparison-operands',
];

export default tseslint.config(
  { ignores: ['out/', 'dist/', 'runs/', 'test-artifacts/', 'node_modules/'] },
  ...tseslint.configs.strictTypeChecked.map((block) => ({
    ...block,
    rules: Object.fromEntries(
      Object.entries(block.rules ?? {}).filter(([name]) => !NOT_IN_OXLINT.includes(name)),
    ),
  })),
  ...vue.configs['flat/recommended'],
  {
    languageOptions: {
      parserOptions: {
        parser: tseslint.parser,
        projectService: { allowDefaultProject: ['*.js'] },
        extraFileExtensions: ['.vue'],
      },
    },
    rules: {
      '@typescript-eslint/restrict-template-expressions': ['error', { allowNumber: true }],
      '@typescript-eslint/switch-exhaustiveness-check': 'error',
      '@typescript-eslint/consistent-type-imports': 'error',
      'no-console': 'error',
    },
  },
  { files: ['**/*.{js,mjs,cjs}'], ...tseslint.configs.disableTypeChecked },
  // The files that check the version of Node are CommonJS, which every version loads.
  { files: ['**/*.cjs'], rules: { '@typescript-eslint/no-require-imports': 'off' } },
  {
    files: ['**/*.{js,mjs,cjs}', 'src/main/cli/**', 'src/main/cli.ts', 'test/torture/**', 'bench/**'],
    rules: { 'no-console': 'off' },
  },
  { files: ['test/**/*.ts'], rules: Object.fromEntries(annotationRules.map((name) => [name, 'off'])) },
  ...arrows,
  {
    files: ['src/main/toolList.ts', 'src/terminal/io/colours.ts'],
    rules: { 'no-restricted-imports': 'off' },
  },
  prettier,
);
