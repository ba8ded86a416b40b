export { version as VERSION } from '../../package.json';

/** Source commit, substituted at build time; null if unknown. */
declare const BUILT_FROM: string | null;

/** The commit that this program was built from, `1a2b3c4` or `1a2b3c4 with changes`; null where that is not known. */
export const BUILT_FROM_COMMIT = typeof BUILT_FROM === 'undefined' ? null : BUILT_FROM;
