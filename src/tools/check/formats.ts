import { historyParser } from './jepsen/historyParser';
import { ednSyntax, jsonSyntax } from './jepsen/mapSyntax';
import { textSyntax } from './jepsen/textSyntax';
import { jsonlParser } from './jsonlParser';
import type { ParserOutput, TraceParser } from './traceParser';

export type TraceFormat = 'jsonl' | 'jepsenEdn' | 'jepsenJson' | 'jepsenText';

export function formatOf(head: string): TraceFormat {
  const code = head.replaceAll(/^[ \t]*;.*/gm, '').trimStart();
  if (code === '') return head.includes(';') ? 'jepsenEdn' : 'jsonl';
  if (/^(?:\[\s*)?\{\s*"/.test(code)) {
    const name = /"(process|f|node|client)"\s*:/.exec(code)?.[1];
    const isJepsen = name === 'process' || name === 'f' || /"type"\s*:\s*"invoke"/.test(code);
    return isJepsen ? 'jepsenJson' : 'jsonl';
  }
  if (/^(?:[[(][\s,]*)?(?:\{\s*[:;#]|#_|#[a-z][\w./-]*\s*[{[(]|;)|^(?:\[\s*\]|\(\s*\))\s*$/i.test(code))
    return 'jepsenEdn';
  return /^(?:\{|\[\[)/.test(code) ? 'jsonl' : 'jepsenText';
}

export function parserOf(format: TraceFormat, output: ParserOutput): TraceParser {
  switch (format) {
    case 'jsonl':
      return jsonlParser(output);
    case 'jepsenEdn':
      return historyParser(output, ednSyntax);
    case 'jepsenJson':
      return historyParser(output, jsonSyntax);
    case 'jepsenText':
      return historyParser(output, textSyntax);
  }
}
