declare module 'luaparse' {
  interface Options {
    readonly luaVersion: '5.1';
    readonly encodingMode: 'pseudo-latin1';
    readonly comments: boolean;
    readonly locations: boolean;
    readonly ranges: boolean;
  }
  const luaparse: {
    parse(
      text: string,
      options: Options,
    ): { readonly body: readonly import('./syntax.ts').Syntax[] };
  };
  export default luaparse;
}
