import { relative } from 'node:path';

/** The option of a service that a problem is reported at. */
export type CommandKey = 'command' | 'cwd' | 'envFile' | 'env';

/** A project file or a start command that cannot be used as written. */
export class ProjectError extends Error {
  readonly fix: string;
  key: CommandKey = 'command';
  /** The environment variable at fault, if there is one. */
  variable: string | undefined;
  /** The file and line that the command led to, such as `package.json:7`. */
  place: string | undefined;
  /** The absolute path, if the problem is that it does not exist. */
  missingPath: string | undefined;

  constructor(message: string, fix: string, place?: string) {
    super(message);
    this.fix = fix;
    this.place = place;
  }

  /** The message with its place. */
  get problem(): string {
    return this.place === undefined ? this.message : `${this.place}: ${this.message}`;
  }
}

/** Runs `work`, and lets `annotate` add what it knows to a {@link ProjectError}. */
export function annotateErrors<T>(work: () => T, annotate: (error: ProjectError) => void): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof ProjectError) annotate(error);
    throw error;
  }
}

/** Returns a path as messages show it. */
export function showPath(path: string): string {
  return relative(process.cwd(), path) || '.';
}

export function getLine(text: string, offset: number): number {
  return text.slice(0, offset).split('\n').length;
}
