import { byAudience } from '../../shared/basics/audience';

const FIELDS = {
  endpoints: 'Endpoints',
  cluster: '“Find the other members”',
  cacert: 'the CA certificate',
  cert: 'the client certificate',
  key: 'the client key',
} as const;

/** Names an option of a watch as its flag, or as its field in the window. */
export function optionName(flag: keyof typeof FIELDS): string {
  return byAudience({ terminal: `--${flag}`, window: FIELDS[flag] });
}
