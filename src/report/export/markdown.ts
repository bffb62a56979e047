import {
  escapeForTerminal,
  escapeMarkdown,
  formatMarkdownCode,
  maskYaml,
} from '../../util/index.ts';
import { formatReplayCommand } from '../replay-command.ts';
import { sharedReproduceCommand } from '../reproduce.ts';
import { formatRunForFile } from '../text/run-text.ts';
import type { RecordedRun } from '../trace/recorded-run.ts';
import type { ExportOptions, ProjectCode } from './exporter.ts';
import { exportMermaid } from './mermaid.ts';

/**
 * Writes a bug report to paste into an issue: the failure, a sequence diagram, the faults, and the
 * scenario and command that reproduce the run on another machine.
 */
export function* exportMarkdown(run: RecordedRun, options: ExportOptions): Generator<string> {
  const { result } = run;
  const { scenarioText, project } = options;
  const file = scenarioFileName(result.scenario.name, project);
  const command =
    scenarioText === null
      ? sharedReproduceCommand(result)
      : formatReplayCommand({ target: file, seed: options.seed ?? result.seed }, result.hash);
  yield `# ${escapeMarkdown(result.scenario.name)}: ${escapeMarkdown(result.scenario.title)}\n\n`;
  yield* writeCodeBlock('text', `${formatRunForFile(result, command).join('\n')}\n`);
  yield '\n## What happened\n\n';
  yield* writeCodeBlock('mermaid', [...exportMermaid(run, options)].join(''));
  yield '\n## Faults\n\n';
  yield result.schedule.length === 0
    ? 'None.\n'
    : [...writeCodeBlock('json', `${JSON.stringify(result.schedule, null, 2)}\n`)].join('');
  yield '\n## Reproduce\n\n';
  if (scenarioText !== null) {
    if (project !== undefined) yield projectNote(project);
    if (project?.isScenario !== true) yield* yamlFile('Save this as', file, scenarioText);
    if (project?.servicesText != null)
      yield* yamlFile(
        project.isGenerated ? 'Save this as' : 'The project defines the services in',
        project.file,
        project.servicesText,
      );
    yield 'Then run it with Node.js 26 or newer:\n\n';
  }
  yield* writeCodeBlock('sh', `${command}\n`);
  yield `\nseed ${formatMarkdownCode(result.seed)}, trace \`${result.hash}\`, ${result.events} events\n`;
}

function scenarioFileName(name: string, project: ProjectCode | undefined): string {
  if (project === undefined) return `${name}.yaml`;
  // Avoid `<name>.yaml`, which is often the name of the user's services file.
  return project.isScenario ? project.file : `${name}.repro.yaml`;
}

function projectNote({ file, isGenerated }: ProjectCode): string {
  const where = isGenerated
    ? ''
    : `, in the directory where the path ${formatMarkdownCode(file)} is valid`;
  return `This run needs the project's code. Use a checkout of the same revision with its dependencies installed${where}.\n\n`;
}

function* yamlFile(introduction: string, file: string, text: string): Generator<string> {
  yield `${introduction} ${formatMarkdownCode(file)}:\n\n`;
  yield* writeCodeBlock('yaml', `${maskYaml(text).trimEnd()}\n`);
  yield '\n';
}

/** Writes a code block whose fence is longer than any run of backticks in the text. */
export function* writeCodeBlock(language: string, written: string): Generator<string> {
  const text = escapeForTerminal(written, false);
  const longest = Math.max(2, ...[...text.matchAll(/`+/g)].map(([ticks]) => ticks.length));
  const fence = '`'.repeat(longest + 1);
  yield `${fence}${language}\n${text}${fence}\n`;
}
