const WORD = /(?:"[^"]*"|'[^']*'|\$\([^()]*\)|\S)+/g;
const DECLARES = /^(?:export|declare|readonly)$/;
const ASSIGNMENT = /^(\w+)=(.*)/;
const REFERENCE = /\$(?:(\w+)|\{(\w+)(?::?-\w*)?\})/g;
/** Length of the longest value that is substituted for a reference. Longer ones could double with each assignment. */
const MAX_SUBSTITUTED = 20;
const PLAIN_VALUE = /^["']?([\w.]+)["']?$/;

/** The variables of a shell, as a script's statements change them one after another. */
export class ShellVariables {
  readonly #values = new Map<string, string>();
  /** For each open subshell, the earlier values of the variables that it changed. */
  readonly #subshells: Map<string, string | undefined>[] = [];

  /** The current variables, as lines of `NAME=value`. */
  get text(): string {
    return [...this.#values].map(([name, value]) => `${name}=${value}`).join('\n');
  }

  /** Applies a statement. Returns false if it is not an assignment, `export`, `unset` or a subshell's bracket. */
  apply(statement: string): boolean {
    const words: readonly string[] = statement.match(WORD) ?? [];
    const [first = '', ...rest] = words;
    if (first === '(') this.#subshells.push(new Map());
    else if (first === ')') for (const [name, value] of this.#subshells.pop() ?? []) this.#store(name, value);
    else if (first === 'unset') for (const name of rest) this.#change(name, undefined);
    else if (DECLARES.test(first) && rest.every((word) => /^-?[a-z_]\w*(?:=|$)/i.test(word)))
      this.#assign(rest);
    else if (words.every((word) => ASSIGNMENT.test(word))) this.#assign(words);
    else return false;
    return true;
  }

  #assign(words: readonly string[]): void {
    for (const word of words) {
      const [, name, value = ''] = ASSIGNMENT.exec(word) ?? [];
      if (name !== undefined) this.#change(name, this.#expanded(value));
    }
  }

  #expanded(value: string): string {
    return value.replaceAll(REFERENCE, (reference, bare: string | undefined, braced: string) => {
      const known = this.#values.get(bare ?? braced) ?? '';
      if (known.length > MAX_SUBSTITUTED) return reference;
      return PLAIN_VALUE.exec(known)?.[1] ?? reference;
    });
  }

  #change(name: string, value: string | undefined): void {
    const earlier = this.#subshells.at(-1);
    if (earlier?.has(name) === false) earlier.set(name, this.#values.get(name));
    // Keep the old value's line if the new one extends it, as in OPTS="$OPTS --flag".
    const old = this.#values.get(name);
    const isExtended = old !== undefined && [`$${name}`, `\${${name}}`].some((own) => value?.includes(own));
    this.#store(name, isExtended ? `${old}\n${name}=${value}` : value);
  }

  #store(name: string, value: string | undefined): void {
    this.#values.delete(name);
    if (value !== undefined) this.#values.set(name, value);
  }
}
