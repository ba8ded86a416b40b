/** Converts text to a portable file name part (letters, digits, hyphens). Returns `otherwise` if nothing remains. */
export function slug(words: string, longest: number, otherwise: string): string {
  const plain = words
    .normalize('NFKD')
    .replace(/\p{Mark}/gu, '')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, longest)
    .replace(/^-+|-+$/g, '');
  return plain === '' ? otherwise : plain;
}
