import { isLogLine } from '../../../shared/systems/logLines';
import { withoutComments } from '../../../shared/systems/withoutComments';
import { checkReading, type Host } from './host';
import { ShellVariables } from './shellVariables';

/** Captures the name that a command gives to its server or container. */
const NAME_FLAG = /(?<![\w-])--?(?:name|node|node-name)[= ]+["']?([\w.-]+)/;

/** Captures the name in a word that may be a program or an image: `/usr/bin/etcd`, `quay.io/coreos/etcd:v3.5.9`. */
const PROGRAM = /^(?:[\w./-]*\/)?([a-z][\w-]*)(?::[\w.-]+)?$/;
/** Matches the words of a container's command line that look like a program, but are not the one that it runs. */
const NO_PROGRAM =
  /(?<!\S)(?:sudo|docker|podman|run|--(?:name|hostname|link|net|network|restart)[ \t]+\S+)(?!\S)/g;

/** Matches a command that starts a server. */
const SERVER_START =
  /^(?:(?:\w+=\S*|sudo|nohup|exec|env) +)*(?:[\w./-]*\/)?(?:etcd(?= +[-$>"]|$)(?! +--(?:version|help))|(?:cockroach start|(?:k3s|rke2) server|(?:consul|nomad) agent)\b)/;
/** Matches the text up to an unquoted `;`, `&` or line end. */
const STATEMENT = /(?:"[^"\n]*"|'[^'\n]*'|>&|&>|[^;&\n])+/g;
const CHANGES_ENVIRONMENT = /^(?:export|unset)\s/;
const FUNCTION = /^(?:function [\w-]+|[\w-]+ ?\(\))/;

/** Lists the commands in a script that start servers, each with the variables that are set when it runs. */
export function scriptCommands(text: string): Host[] {
  if (text.split('\n').some(isLogLine)) return [];
  const statements = statementsIn(text);
  const pattern = commandPattern(statements);
  if (pattern === null) return [];
  const variables = new ShellVariables();
  const others: string[] = [];
  const commands: { command: string; environment: string | null }[] = [];
  const last = statements.findLastIndex((statement) => pattern.test(statement));
  let isInFunction = false;
  for (const [at, statement] of statements.entries()) {
    isInFunction = FUNCTION.test(statement) || (isInFunction && statement !== '}');
    if (pattern.test(statement)) {
      // A function runs later than it is defined, so its commands get the script's last values.
      commands.push({ command: statement, environment: isInFunction ? null : variables.text });
      checkReading(commands.length * text.length);
      continue;
    }
    // Plain assignments after the last command are taken as a file that the servers load.
    const isAppended = at > last && !CHANGES_ENVIRONMENT.test(statement);
    if (!variables.apply(statement) || isAppended) others.push(statement);
  }
  return commands.map(({ command, environment }, at) => ({
    name: NAME_FLAG.exec(command)?.[1] ?? `command ${at + 1}`,
    ...(pattern !== NAME_FLAG && { form: 'template' }),
    kinds: programsIn(command),
    command,
    layers: [[command]],
    shared: [[...others, environment ?? variables.text].join('\n')],
  }));
}

/** Returns the words of a command that may name its program or image. */
export function programsIn(command: string): string[] {
  return command
    .replaceAll(NO_PROGRAM, '')
    .split(/\s+/)
    .flatMap((word) => PROGRAM.exec(word)?.[1] ?? []);
}

/** Returns the pattern of the commands to read separately, or null if neither names nor order tell any apart. */
function commandPattern(statements: readonly string[]): RegExp | null {
  const names = new Set(statements.flatMap((statement) => NAME_FLAG.exec(statement)?.[1] ?? []));
  if (names.size > 1) return NAME_FLAG;
  const start = statements.findIndex((statement) => SERVER_START.test(statement));
  const change = statements.findLastIndex(
    (statement) => CHANGES_ENVIRONMENT.test(statement) || SERVER_START.test(statement),
  );
  return start >= 0 && change > start ? SERVER_START : null;
}

/** Splits a script into statements. Each bracket of a subshell becomes a statement of its own. */
function statementsIn(text: string): string[] {
  // A flag at the start of a line continues a command whose backslashes were lost.
  const joined = withoutComments(text).replaceAll(/\\\n|\n(?=[ \t]{0,100}--?[a-z])/g, ' ');
  return (joined.match(STATEMENT) ?? []).flatMap((found) => {
    const statement = found.trim().replace(/^\$ /, '');
    const opens = statement.startsWith('(');
    const rest = opens ? statement.slice(1) : statement;
    const closes = rest.split(')').length > rest.split('(').length;
    const body = closes && rest.endsWith(')') ? rest.slice(0, -1) : rest;
    return [...(opens ? ['('] : []), body.trim(), ...(closes ? [')'] : [])];
  });
}
