import type { LogStream } from '../logs/logStream';

/** Returns candidate names for the member that wrote a stream, most likely first. */
export function namesOfStream({ source, file }: LogStream): string[] {
  return source === '' ? namesInPath(file) : namesInSource(source);
}

/** Returns candidate member names from a source: `pod/container`, `container@host`, or a path from grep or tail. */
export function namesInSource(source: string): string[] {
  if (/\.(?:log|txt|out)\b/i.test(source)) return namesInPath(source);
  return [...source.replace(/\/.*/, '').split('@'), source];
}

/** Returns candidate member names from a path: the file name without extensions, then its folders, innermost first. */
export function namesInPath(path: string): string[] {
  const [file = '', ...folders] = path.split(/[/\\]/).reverse();
  return [file.replace(/(?:\.(?:log|txt|jsonl?|out|gz)|(?<!\.\d+)\.\d\d?)+$/i, ''), ...folders]
    .map((name) => name.trim().replace(/^\[(.*)\]$/, '$1'))
    .filter((name) => name !== '');
}
