/** Text that Markdown shows as it is. */
export const literal = (text: string): string => text.replaceAll(/[\\|<*_[]/g, String.raw`\$&`);
export const code = (text: string): string => `\`${text.replaceAll('|', String.raw`\|`)}\``;

export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '-'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

export const fenced = (language: string, text: string): string => `\`\`\`${language}\n${text}\n\`\`\``;
export const page = (parts: readonly string[]): string => `${parts.join('\n\n')}\n`;
