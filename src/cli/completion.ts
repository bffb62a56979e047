// Generating the scripts from the commander program takes only a few functions, so no completion
// library is used.
import type { Command } from 'commander';

export const SHELLS = ['bash', 'zsh', 'fish'] as const;
export type Shell = (typeof SHELLS)[number];

/** The options and subcommands that can follow a command. */
interface CommandNode {
  /** The full command, such as `corpus add`. It is empty for the program itself. */
  readonly path: string;
  readonly description: string;
  readonly options: readonly {
    readonly flags: readonly string[];
    readonly description: string;
    readonly choices: readonly string[];
  }[];
  readonly commands: readonly CommandNode[];
}

/** Generates a completion script from the registered commands, so it cannot be out of date. */
export function generateCompletionScript(program: Command, shell: Shell): string {
  const root = describeCommand(program, '');
  const nodes = [root, ...listDescendants(root)];
  return shell === 'fish'
    ? generateFish(nodes)
    : shell === 'zsh'
      ? generateZsh(nodes)
      : generateBash(nodes);
}

function describeCommand(command: Command, path: string): CommandNode {
  return {
    path,
    description: command.description(),
    options: command.options.map((option) => ({
      flags: [option.short, option.long].filter((flag) => flag !== undefined),
      description: option.description,
      choices: option.argChoices ?? [],
    })),
    commands: command.commands.map((one) => describeCommand(one, `${path} ${one.name()}`.trim())),
  };
}

function listDescendants({ commands }: CommandNode): CommandNode[] {
  return commands.flatMap((node) => [node, ...listDescendants(node)]);
}

function listCandidates({ options, commands }: CommandNode): string[] {
  return [
    ...commands.map(({ path }) => path.split(' ').at(-1)!),
    ...options.flatMap(({ flags }) => flags),
    '--help',
  ];
}

/**
 * The script calls `splitbrain list` for scenario names, so new scenarios are completed at once.
 */
const RUNS = 'last last-failed';
const NAMES =
  'splitbrain list --json 2>/dev/null | sed -n \'s/.*"name": *"\\([^"]*\\)".*/\\1/p\' | sed \'p;s,.*/,,\' | sort -u';

function generateBash(nodes: readonly CommandNode[]): string {
  const cases = nodes.map(
    (node) => `    ${quote(node.path)}) words=${quote(listCandidates(node).join(' '))} ;;`,
  );
  const choices = nodes.flatMap(({ path, options }) =>
    options
      .filter((option) => option.choices.length > 0)
      .flatMap((option) =>
        option.flags.map(
          (flag) => `    ${quote(`${path} ${flag}`)}) words=${quote(option.choices.join(' '))} ;;`,
        ),
      ),
  );
  return `# splitbrain completion for bash: eval "$(splitbrain completion bash)"
_splitbrain() {
  local current="\${COMP_WORDS[COMP_CWORD]}" previous="\${COMP_WORDS[COMP_CWORD-1]}" path='' word words=''
  for word in "\${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    case "$path $word" in
${nodes
  .filter(({ path }) => path !== '')
  .map(({ path }) => `      ${quote(formatPathPattern(path))}) path=${quote(path)} ;;`)
  .join('\n')}
    esac
  done
  case "$path $previous" in
${choices.join('\n')}
  esac
  if [ -z "$words" ]; then
    case "$path" in
${cases.join('\n')}
    esac
    case "$current" in -*) ;; *) [ -n "$path" ] && words="$words ${RUNS} $(${NAMES})" ;; esac
  fi
  COMPREPLY=($(compgen -W "$words" -- "$current") $(compgen -f -- "$current"))
}
complete -o filenames -F _splitbrain splitbrain
`;
}

/**
 * Formats a command path as the script's loop sees it: the parent path, a space, and the last word.
 */
function formatPathPattern(path: string): string {
  const words = path.split(' ');
  return `${words.slice(0, -1).join(' ')} ${words.at(-1)!}`;
}

/** Reuses the bash script through zsh's `bashcompinit`. */
function generateZsh(nodes: readonly CommandNode[]): string {
  return `#compdef splitbrain
# splitbrain completion for zsh: eval "$(splitbrain completion zsh)"
autoload -Uz bashcompinit && bashcompinit
${generateBash(nodes)}`;
}

function generateFish(nodes: readonly CommandNode[]): string {
  const lines = [
    '# splitbrain completion for fish: splitbrain completion fish | source',
    'complete -c splitbrain -f',
  ];
  for (const node of nodes) {
    const seen = node.path.split(' ').filter((word) => word !== '');
    const children = node.commands.map(({ path }) => path.split(' ').at(-1)!);
    const conditions = [
      ...seen.map((word) => `__fish_seen_subcommand_from ${word}`),
      ...(children.length > 0 ? [`not __fish_seen_subcommand_from ${children.join(' ')}`] : []),
    ].join('; and ');
    const condition = conditions === '' ? '' : ` -n ${quote(conditions)}`;
    for (const child of node.commands)
      lines.push(
        `complete -c splitbrain${condition} -a ${child.path.split(' ').at(-1)!} -d ${quote(child.description)}`,
      );
    for (const { flags, description: description, choices } of node.options) {
      const names = flags.map((flag) =>
        flag.startsWith('--') ? `-l ${flag.slice(2)}` : `-s ${flag.slice(1)}`,
      );
      const takes = choices.length > 0 ? ` -x -a ${quote(choices.join(' '))}` : '';
      lines.push(
        `complete -c splitbrain${condition} ${names.join(' ')}${takes} -d ${quote(description)}`,
      );
    }
    if (seen.length > 0 && children.length === 0)
      lines.push(`complete -c splitbrain -F${condition} -a ${quote(`${RUNS} (${NAMES})`)}`);
  }
  return `${lines.join('\n')}\n`;
}

/** Quotes text as a single shell word. */
function quote(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}
