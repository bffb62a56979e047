import { HistoryError, type SourcePlace } from '../../history-error.ts';
import { MAX_DEPTH, throwTooDeep } from '../../limits.ts';

/** The source text of one JSON element, and its position in the file. */
export interface JsonElement {
  readonly text: string;
  readonly line: number;
  readonly column: number;
}

/** Matches the field of a wrapper object that holds the events. */
const LIST = /"(?:history|events|operations|ops)"\s*:\s*$/i;
const NAME = /"([^"]*)"\s*$/;
const MAX_NAME_LENGTH = 40;
/** Characters that start a line to skip: a Markdown code fence or a comment. */
const SKIPPED_LINE_STARTS = '`#/;';

/**
 * A streaming splitter that extracts the objects of a history from JSON. It accepts an array, an
 * object that contains such an array, or a sequence of objects that may span lines.
 */
export class JsonElements {
  readonly #file: string | undefined;
  readonly #each: (element: JsonElement) => void;
  #text = '';
  #offset = 0;
  #line = 1;
  /**
   * The offset in `#text` at which the current line starts. It is negative once that text has been
   * discarded.
   */
  #lineStart = 0;
  #start = -1;
  #startLine = 0;
  #startColumn = 0;
  #depth = 0;
  #inString = false;
  #skippingLine = false;
  #list: 'none yet' | 'open' | 'closed' = 'none yet';
  #wrapped = false;
  #seen = false;
  /** The field names of the first object, which may turn out to be a wrapper. */
  readonly #names: string[] = [];

  constructor(file: string | undefined, each: (element: JsonElement) => void) {
    this.#file = file;
    this.#each = each;
  }

  /** The line number at which the next chunk will start. */
  get line(): number {
    return this.#line;
  }

  /** The fields of the wrapper object besides the events. */
  get wrapperFields(): readonly string[] {
    return this.#wrapped ? this.#names : [];
  }

  push(text: string): void {
    const keep = this.#start < 0 ? this.#offset : this.#start;
    this.#text = this.#text.slice(keep) + text;
    this.#offset -= keep;
    this.#lineStart -= keep;
    if (this.#start >= 0) this.#start = 0;
    while (this.#offset < this.#text.length) this.#step();
  }

  /** @throws HistoryError if an element or the array is not closed. */
  end(): void {
    if (this.#start < 0 && this.#list !== 'open') return;
    const isFollowed = this.#start >= 0 && /\n\{/.test(this.#text.slice(this.#start));
    if (isFollowed && this.#list !== 'closed') this.#throwUnfinished();
    throw new HistoryError(
      this.#start < 0 || this.#list === 'closed' ? this.#getPosition() : this.#getStart(),
      this.#start < 0
        ? 'the file ends inside the array of events'
        : 'the file ends in the middle of a JSON value',
      this.#start < 0 ? '"]"' : 'a closing bracket',
      'The file may be truncated. Record it again, or cut it after the last complete event and close the array.',
    );
  }

  #step(): void {
    const c = this.#text[this.#offset]!;
    if (c === '\n') {
      if (this.#inString) this.#throwUnfinished();
      this.#line++;
      this.#lineStart = this.#offset + 1;
      this.#skippingLine = false;
    } else if (this.#inString) {
      if (c === '\\') this.#offset++;
      else if (c === '"') this.#inString = false;
    } else if (this.#start >= 0) this.#scanInsideElement(c);
    else if (!this.#skippingLine) this.#scanBetweenElements(c);
    this.#offset++;
  }

  #scanInsideElement(c: string): void {
    if (c === '"') this.#inString = true;
    else if (c === ':' && this.#depth === 1 && this.#mayBeWrapper())
      this.#names.push(NAME.exec(this.#getTextBefore())?.[1] ?? '');
    else if (c === '{' || c === '[') {
      if (c === '{' && this.#startsNextElement()) this.#throwUnfinished();
      if (c === '[' && this.#depth === 1 && this.#isList()) {
        this.#names.pop();
        this.#start = -1;
        this.#list = 'open';
        this.#wrapped = true;
      } else if (++this.#depth > MAX_DEPTH) throwTooDeep(this.#getPosition());
    } else if ((c === '}' || c === ']') && --this.#depth === 0) {
      const text = this.#text.slice(this.#start, this.#offset + 1);
      this.#start = -1;
      this.#seen = true;
      if (!this.#wrapped || this.#list !== 'closed')
        this.#each({ text, line: this.#startLine, column: this.#startColumn });
    }
  }

  #scanBetweenElements(c: string): void {
    if (c === '[' && this.#list === 'none yet' && !this.#seen) this.#list = 'open';
    else if (c === ']' && this.#list === 'open') {
      this.#list = 'closed';
      // The rest of the wrapper is scanned too, so that a second history after it is noticed.
      if (this.#wrapped) [this.#start, this.#depth] = [this.#offset, 1];
    } else if (SKIPPED_LINE_STARTS.includes(c)) this.#skippingLine = true;
    else if (' \t\r,\ufeff'.includes(c)) return;
    else if (this.#list === 'closed')
      this.#fail(
        c,
        'the end of the file after the array of events',
        'Put each history in its own file.',
      );
    else if (c === '{' || c === '[') {
      this.#start = this.#offset;
      this.#startLine = this.#line;
      this.#startColumn = this.#offset - this.#lineStart + 1;
      this.#depth = 1;
    } else this.#fail(c, 'one JSON object per event', 'Correct or remove this text.');
  }

  #mayBeWrapper(): boolean {
    return this.#list === 'none yet' ? !this.#seen : this.#list === 'closed';
  }

  #isList(): boolean {
    return this.#list === 'none yet' && !this.#seen && LIST.test(this.#getTextBefore());
  }

  /** Inside an object, a brace at the start of a line is valid only as the value of a field. */
  #startsNextElement(): boolean {
    const isInObject = this.#depth === 1 && this.#text[this.#start] === '{';
    return isInObject && /[^:\s]\s*\n\s*$/.test(this.#getTextBefore());
  }

  #getTextBefore(): string {
    return this.#text.slice(Math.max(this.#start, this.#offset - MAX_NAME_LENGTH), this.#offset);
  }

  #throwUnfinished(): never {
    throw new HistoryError(
      this.#inString ? this.#getPosition() : this.#getStart(),
      this.#inString
        ? 'the line ends inside a string'
        : 'the JSON value that starts here is not closed',
      this.#inString ? 'a closing quote' : 'a closing bracket',
      'The line may have been cut. Complete it, or record the history again.',
    );
  }

  #getStart(): SourcePlace {
    return { file: this.#file, line: this.#startLine, column: this.#startColumn };
  }

  #getPosition(): { file: string | undefined; line: number; column: number } {
    return { file: this.#file, line: this.#line, column: this.#offset - this.#lineStart + 1 };
  }

  #fail(c: string, expected: string, fix: string): never {
    const shown = JSON.stringify(this.#text.slice(this.#offset, this.#offset + 12) || c);
    throw new HistoryError(this.#getPosition(), `invalid JSON at ${shown}`, expected, fix);
  }
}
