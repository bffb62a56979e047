// A store on n1 that refuses requests until READY_MS, and forgets writes from FORGETS_MS on.
// With PATCHES, each process changes built-in objects for a while, and checks that it sees only its own changes.
const { READY_MS = 0, FORGETS_MS = Infinity, PATCHES } = process.env;
const MARK = Symbol.for('mark');

function patchBuiltIns(name) {
  const { bold } = String.prototype;
  let own;
  setInterval(
    () => {
      const seen = [[].mark, new Set().mark, {}[MARK], ''.bold === bold ? undefined : ''.bold];
      if (typeof bold !== 'function' || seen.some((one) => one !== own))
        throw new Error(`${name} sees ${seen}`);
      own = own === undefined && performance.now() < 250 ? name : undefined;
      String.prototype.bold = own ?? bold;
      Object.setPrototypeOf(Set.prototype, own ? { mark: own } : Object.prototype);
      if (own === undefined) {
        delete Array.prototype.mark;
        delete Object.prototype[MARK];
      } else Array.prototype.mark = Object.prototype[MARK] = own;
    },
    100 + 100 * Math.random(),
  );
}

export function server({ name }) {
  if (PATCHES) patchBuiltIns(name);
  const values = new Map();
  const serve = (operation) => (request) =>
    name === 'n1' && performance.now() >= READY_MS ? operation(request) : request.refuse();
  return {
    read: serve(({ key }) => values.get(key) ?? null),
    write: serve(({ key, value }) => {
      if (performance.now() < FORGETS_MS) values.set(key, value);
    }),
  };
}
