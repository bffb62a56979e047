import { showPath } from '../files/index.ts';
import { UnsupportedSetting, type Place } from './compose-value.ts';

/** A part of a Compose service that cannot be simulated. */
export interface ComposeProblem {
  /** The key of the service in `services`. Replacing or removing it solves the problem. */
  readonly service: string;
  /** The service's option, such as `command` or `env.TZ`, that solves the problem if it is set. */
  readonly option: string | null;
  /** `file:line` */
  readonly origin: string;
  readonly place: Place;
  readonly message: string;
  readonly fix: string;
  /** The name of the variable, if the problem is that it is not set. */
  readonly variable?: string | undefined;
  /** The absolute path, if the problem is that the command needs one that does not exist. */
  readonly missingPath?: string | undefined;
}

/** Something that was guessed, skipped or simplified. */
export interface ComposeNote {
  /** The service's option that makes the note obsolete if it is set. */
  readonly option: string | null;
  readonly text: string;
}

export function formatPlace({ file, line }: Place): string {
  return `${showPath(file)}:${line}`;
}

/** Collects the notes and problems of one service. */
export class Findings {
  /** The key of the service in `services`. */
  service: string;
  readonly notes: ComposeNote[] = [];
  readonly problems: ComposeProblem[] = [];

  constructor(service: string) {
    this.service = service;
  }

  note(place: Place, text: string, option: string | null = null): void {
    this.notes.push({ option, text: `${formatPlace(place)}: ${text}` });
  }

  add(option: string | null, setting: UnsupportedSetting, missingPath?: string): void {
    const { place, message, fix, variable } = setting;
    const { service } = this;
    const origin = formatPlace(place);
    this.problems.push({ service, option, origin, place, message, fix, variable, missingPath });
  }

  /** Returns undefined, and records the problem, if `read` meets an unsupported setting. */
  attempt<Result>(option: string | null, read: () => Result): Result | undefined {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof UnsupportedSetting)) throw error;
      this.add(option, error);
      return undefined;
    }
  }

  /** Formats an entry of `services`, for use in a fix. */
  formatOverride(value: string): string {
    const key = /^\w+$/.test(this.service) ? this.service : `'${this.service}'`;
    return `services: { ${key}: ${value} }`;
  }
}
