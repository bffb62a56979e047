import { EPOCH_MS } from '../../../../../sim/index.ts';
import { getOrCreate, visible } from '../../../../../util/index.ts';
import { ProjectError } from '../../../files/index.ts';
import type { Source } from './recording.ts';
import { isSecretName } from './secret-values.ts';

/** A part of a request that is not plain text. With only a name, its value is unknown. */
export interface Binding {
  readonly name: string;
  readonly text?: string;
  readonly isSecret?: boolean;
  readonly source?: Source;
  /** Whether it stands in JSON without quotes. */
  readonly isBare?: boolean;
}

/** The index of a {@link Binding} between two noncharacters, which no real text contains. */
export const MARKER = /\ufdd0(\d+)\ufdd1/g;
const VARIABLE = /\{\{([^{}]{1,200})\}\}/g;
const ADDRESS = /^(?:https?:\/\/|localhost\b|127\.0\.0\.1\b)/i;
const MAX_NESTING = 20;
/** Variables that each use another several times grow exponentially. */
const MAX_EXPANDED_LENGTH = 20_000_000;
const LOOKUP_COST = 40;
const NOW = new Date(EPOCH_MS).toISOString();
const CLOCK_VARIABLE = /^\$(?:isoTimestamp|datetime|localDatetime)$/;

/** Expands `{{name}}`. A value that is secret or known only at run time becomes a marker. */
export class Variables {
  readonly #definitions = new Map<string, string>();
  readonly #bindings: Binding[] = [];
  readonly #markers = new Map<string, string>();
  readonly #findSource: (name: string) => Source | undefined;
  #expandedLength = 0;

  /** @param findSource Resolves a name that points into a response. */
  constructor(findSource: (name: string) => Source | undefined = () => undefined) {
    this.#findSource = findSource;
  }

  /** An empty value is a slot that a script or the user fills in, so it defines nothing. */
  define(name: string, text: string, isSecret = isSecretName(name)): void {
    if (text === '') return;
    const isHidden = isSecret && !/\{\{|\ufdd0/.test(text) && !ADDRESS.test(text);
    this.#definitions.set(name, isHidden ? this.mark({ name, text, isSecret }) : text);
  }

  has(name: string): boolean {
    return this.#definitions.has(name);
  }

  mark(binding: Binding): string {
    return getOrCreate(
      this.#markers,
      JSON.stringify(binding),
      () => `\ufdd0${this.#bindings.push(binding) - 1}\ufdd1`,
    );
  }

  /** Lists the bindings of the markers in a text. */
  listBindings(text: string): Binding[] {
    return [...text.matchAll(MARKER)].map(([, at]) => this.#bindings[Number(at)] ?? { name: '' });
  }

  /** Returns the binding if the text is a single marker. */
  getBinding(text: string): Binding | undefined {
    return /^\ufdd0\d+\ufdd1$/.test(text) ? this.listBindings(text)[0] : undefined;
  }

  /** Replaces the markers whose text is known, including secrets. */
  reveal(text: string): string {
    return text.replace(MARKER, (marker) => this.getBinding(marker)?.text ?? marker);
  }

  /** @throws ProjectError without a place. */
  expand(text: string, depth = 0): string {
    return text.replace(VARIABLE, (whole, written: string) => {
      const name = written.trim().replace(/^%/, '');
      const definition = this.#definitions.get(name);
      this.#expandedLength += LOOKUP_COST + (definition ?? whole).length;
      if (depth > MAX_NESTING || this.#expandedLength > MAX_EXPANDED_LENGTH)
        throw new ProjectError(
          `the variable ${visible(name)} refers to itself or expands to too much text`,
          'Give it a plain value.',
        );
      return definition === undefined
        ? this.#expandUndefined(name)
        : this.expand(definition, depth + 1);
    });
  }

  #expandUndefined(name: string): string {
    const source = this.#findSource(name);
    if (source !== undefined) return this.mark({ name: String(source.path.at(-1) ?? ''), source });
    const [word = '', argument = ''] = name.split(/[\s(,)]+/);
    if (/^\$random(?:Int|\.integer)$/.test(word) && /^-?\d+$/.test(argument)) return argument;
    if (CLOCK_VARIABLE.test(word)) return NOW;
    return this.mark({ name: /^\$(?:dotenv|processEnv)$/.test(word) ? argument : word });
  }
}
