import type { LogStream } from '../logs/logStream';

/** What a stream's writer may be called, the likeliest first. */
export function namesOfStream({ source, file }: LogStream): string[] {
  return source === '' ? namesInPath(file) : namesInSource(source);
}

/** `pod/container`, `pod container`, or the path that grep or tail prints. */
export function namesInSource(source: string): string[] {
  if (/\.(?:log|txt)\b/.test(source)) return namesInPath(source);
  return [source.split(/[/ ]/)[0] ?? source, source];
}

/** The file without its extensions, then its folders from the innermost. */
export function namesInPath(path: string): string[] {
  const [file = '', ...folders] = path.split(/[/\\]/).reverse();
  return [file.replace(/(?:\.(?:log|txt|jsonl?|out|gz)|(?<!\.\d+)\.\d\d?)+$/, ''), ...folders]
    .map((name) => name.trim())
    .filter((name) => name !== '');
}
