import type { Document } from './values.ts';

const NOT_IMPLEMENTED = 238;

/** An error as MongoDB answers it. */
export class MongoFailure extends Error {
  readonly code: number;
  readonly codeName: string;
  /** What drivers look at before they try again. */
  readonly labels: readonly string[];
  /** Of a value that is there already. */
  readonly duplicate: { readonly keyPattern: Document; readonly keyValue: Document } | null;

  constructor(
    code: number,
    codeName: string,
    text: string,
    { labels = [], duplicate = null }: Partial<Pick<MongoFailure, 'labels' | 'duplicate'>> = {},
  ) {
    super(text);
    this.code = code;
    this.codeName = codeName;
    this.labels = labels;
    this.duplicate = duplicate;
  }
}

/** What goes wrong while a statement is carried out says so. */
export function during<T>(what: string, act: () => T): T {
  try {
    return act();
  } catch (error) {
    if (!(error instanceof MongoFailure)) throw error;
    const text = `Plan executor error during ${what} :: caused by :: ${error.message}`;
    throw new MongoFailure(error.code, error.codeName, text, error);
  }
}

export const badValue = (text: string): MongoFailure => new MongoFailure(2, 'BadValue', text);

export const typeMismatch = (text: string): MongoFailure =>
  new MongoFailure(14, 'TypeMismatch', text);

/** Not MongoDB's word: what a real server would have done, and this one cannot. */
export const notSimulated = (what: string): MongoFailure =>
  new MongoFailure(NOT_IMPLEMENTED, 'NotImplemented', `${what} is not simulated by splitbrain`);

/** Returns the argument of {@link notSimulated} if that function made the error, and null otherwise. */
export function findNotSimulated(code: unknown, message: string): string | null {
  if (code !== NOT_IMPLEMENTED) return null;
  return (
    /^(?:.* :: caused by :: )?(.+) is not simulated by splitbrain$/s.exec(message)?.[1] ?? null
  );
}
