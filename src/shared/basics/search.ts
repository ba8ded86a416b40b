/** Returns the items that contain every word of the query, ignoring case, dashes, underscores and spaces. */
export function withAllWords<T>(
  items: readonly T[],
  query: string,
  textsOf: (item: T) => readonly string[],
): T[] {
  if (query.trim() === '') return [...items];
  const matches = searchFor(query);
  return items.filter((item) => matches(searchedText(textsOf(item))));
}

export function searchedText(texts: readonly string[]): string {
  return texts.map(plain).join('\n');
}

/** Returns a test of whether a `searchedText` contains every word of the query. */
export function searchFor(query: string): (text: string) => boolean {
  const words = query
    .split(/\s+/)
    .map(plain)
    .filter((word) => word !== '');
  return (text) => words.every((word) => text.includes(word));
}

function plain(text: string): string {
  return text.toLowerCase().replaceAll(/[-–_\s]/g, '');
}
