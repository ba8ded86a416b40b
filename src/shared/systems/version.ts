import type { KeysInText } from './keysInText';

export type Version = readonly [major: number, minor: number];

const compare = (a: Version, b: Version): number => a[0] - b[0] || a[1] - b[1];
export const isBefore = (version: Version | null, other: Version): boolean =>
  version !== null && compare(version, other) < 0;
export const formatVersion = (version: Version): string => version.join('.');

/** Matches a version number, but not an IP address or a duration. */
const NUMBER = String.raw`["']?v?(\d{1,2})\.(\d+)(?:\.\d+)?(?![a-z\d]|\.\d)`;
const AFTER_PRODUCT = [
  // Matches `etcd:3.4.13`, `etcd Version: 3.4.13` and `"etcd-version":"3.4.13"`.
  String.raw`(?:[-_ ]?ver(?:sion)?)?["']?[ \t]*[ :=@][ \t]*`,
  // Matches `etcd-v3.4.13`. Without the v, the number is a Helm chart's version.
  '-(?=v)',
  // Matches Helm values, where the image tag follows the repository.
  String.raw`["']?\s+tag:[ \t]*`,
].join('|');

/**
 * Returns the product version named in a text, or null: the oldest of several, or the last one in a log. A comment
 * counts only if it holds nothing else (`# Consul 1.19`) and no other line names a version. One of several servers has
 * its own version, if it names one.
 *
 * @param product regex pattern for the product's name
 * @param label regex pattern for any other text that precedes the version
 */
export function versionIn(given: KeysInText, product: string, label = '(?!)'): Version | null {
  const all = (text: string, pattern: string): Version[] =>
    [...text.matchAll(new RegExp(pattern, 'gim'))].map(([, major, minor]) => [Number(major), Number(minor)]);
  const pattern = `(?:(?<![a-z])(?:${product})(?:${AFTER_PRODUCT})|${label})${NUMBER}`;
  const own = all(given.applying, pattern);
  const named = own.length > 0 ? own : all(given.active, pattern);
  return (
    (given.isLog ? named.at(-1) : named.sort(compare)[0]) ??
    all(given.text, String.raw`^[ \t]*(?:#|//) ?(?:${product}) ${NUMBER}[ \t]*$`)[0] ??
    null
  );
}

export interface PreVote {
  readonly enabled: boolean;
  /** Whether the configuration sets PreVote explicitly. */
  readonly isSet: boolean;
  readonly origin: string;
}

/**
 * Determines whether PreVote is on: from the explicit option if set, else from the version. Defaults to on.
 *
 * @param since the first version that enables PreVote by default
 */
export function preVoteOf(product: string, since: Version, version: Version | null, set?: boolean): PreVote {
  const enabled = set ?? !isBefore(version, since);
  const state = `PreVote is ${enabled ? 'on' : 'off'}`;
  if (set !== undefined) return { enabled, isSet: true, origin: `${state}, as configured.` };
  const first = formatVersion(since);
  const origin =
    version === null
      ? `PreVote is assumed to be on, as in ${product} ${first} and later. For an older version, add a line such as "# ${product} ${since[0]}.${since[1] - 1}".`
      : `${state}, inferred from ${product} ${formatVersion(version)} (on by default since ${first}).`;
  return { enabled, isSet: false, origin };
}

/** Returns a ", no pre-vote" suffix for a setting's summary, or an empty string if PreVote is on. */
export function withoutPreVote({ enabled, isSet }: PreVote): string {
  if (enabled) return '';
  return isSet ? ', no pre-vote' : ', no pre-vote (by version)';
}

/** Returns a sentence on whether `version` is covered by a model that describes only releases from `since` on. */
export function modelledSince(product: string, since: Version, version: Version | null): string {
  const scope = `The model describes ${product} ${formatVersion(since)} and later`;
  if (version === null) return `${scope}; such a version is assumed.`;
  const named = `${scope}; this is ${formatVersion(version)}`;
  return isBefore(version, since)
    ? `${named}, which elects differently, so the figures do not apply.`
    : `${named}.`;
}
