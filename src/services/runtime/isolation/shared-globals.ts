import { createContext, runInContext } from 'node:vm';

/** The standard globals of every JavaScript realm. */
const LANGUAGE: readonly string[] = runInContext(
  'Object.getOwnPropertyNames(globalThis)',
  createContext(),
) as string[];

/** Globals of Node.js that involve no time, randomness or I/O. */
const WEB = [
  'AbortController',
  'Buffer',
  'ByteLengthQueuingStrategy',
  'CountQueuingStrategy',
  'CryptoKey',
  'CustomEvent',
  'DOMException',
  'Event',
  'EventTarget',
  'MessageEvent',
  'PerformanceEntry',
  'PerformanceMark',
  'PerformanceMeasure',
  'ReadableByteStreamController',
  'ReadableStream',
  'ReadableStreamBYOBReader',
  'ReadableStreamBYOBRequest',
  'ReadableStreamDefaultController',
  'ReadableStreamDefaultReader',
  'TextDecoder',
  'TextDecoderStream',
  'TextEncoder',
  'TextEncoderStream',
  'TransformStream',
  'TransformStreamDefaultController',
  'URL',
  'URLPattern',
  'URLSearchParams',
  'WritableStream',
  'WritableStreamDefaultController',
  'WritableStreamDefaultWriter',
  'Crypto',
  'SubtleCrypto',
  'Navigator',
  'QuotaExceededError',
  'Performance',
  'PerformanceObserverEntryList',
  'PerformanceResourceTiming',
  'atob',
  'btoa',
  'structuredClone',
] as const;

/** Globals that a process takes from the host, unless it has a version of its own. */
export const SHARED_GLOBALS: readonly string[] = [...LANGUAGE, ...WEB];
