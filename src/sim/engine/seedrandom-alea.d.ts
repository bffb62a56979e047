/** `@types/seedrandom` declares only the main module, which also loads `node:crypto`. */
declare module 'seedrandom/lib/alea.js' {
  interface State {
    readonly c: number;
    readonly s0: number;
    readonly s1: number;
    readonly s2: number;
  }

  export default function alea(
    seed: string,
    options: { readonly state: true | State },
  ): (() => number) & { state(): State };
}
