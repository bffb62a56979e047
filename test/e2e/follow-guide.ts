import { expect } from 'vitest';

import { readGuide } from './guide-output.ts';
import type { ReaderProject } from './reader-project.ts';

/** Returns the shell commands of a guide, in order. */
function commandsOf(page: string): string[] {
  const text = readGuide(page);
  return [...text.matchAll(/```sh\n([^]*?)```/g)]
    .flatMap(([, block]) => block!.trim().split('\n'))
    .map((line) => line.replace(/\s{2,}#.*/, ''))
    .filter((line) => !/^npm install|--open/.test(line));
}

/** Gives a search these seeds, no workers and little else to do. */
function shorten(command: string, seeds: string, shrinks: boolean): string {
  return command
    .replace(/ --seeds \S+/, '')
    .replace(
      'splitbrain fuzz',
      `$& --seeds ${seeds} -j 0 ${shrinks ? '--shrink-runs 1' : '--no-shrink'}`,
    )
    .replace('splitbrain shrink', '$& --runs 1')
    .replace('splitbrain mutants', '$& -j 0 --budget 2 --no-black-box')
    .replace('corpus verify', '$& --effort 0.01');
}

/** Runs the commands of a guide, and returns their output. An exit code above 1 fails the test. */
export async function follow(project: ReaderProject, page: string, seeds: string) {
  const steps: { command: string; code: number; text: string }[] = [];
  for (const command of commandsOf(page)) {
    const { code, stdout, stderr } = await project.run(
      shorten(command, seeds, page === 'single-service.md'),
    );
    expect([0, 1], `${command}\n${stdout}\n${stderr}`).toContain(code);
    steps.push({ command, code: code!, text: stdout });
  }
  return steps;
}

export const listCodes = (steps: readonly { code: number }[]) => steps.map(({ code }) => code);
