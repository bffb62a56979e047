// Nothing about an add-on's export says whether it is pure, so each package is listed here.

type RandomBytes = (size: number) => Buffer;

/** A native function whose result depends only on its arguments, once it has a salt. */
export interface HashFunction {
  /** Supplies the salt that the add-on would otherwise draw from the host. */
  readonly addSalt?: (args: readonly unknown[], random: RandomBytes) => unknown[];
  /** Replaces the salt in the result of a function that accepts none. */
  readonly replaceSalt?: (result: string, random: RandomBytes) => string;
}

const SALT_BYTES = 16;
const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const BCRYPT_BASE64 = `./${BASE64.slice(0, -2)}`;

const PURE: HashFunction = {};
const SALT_ARGUMENT: HashFunction = {
  addSalt: ([password, cost, salt, ...rest], random) => [
    password,
    cost,
    salt ?? random(SALT_BYTES),
    ...rest,
  ],
};
const SALT_OPTION: HashFunction = {
  addSalt: ([password, options], random) => {
    const given = (options ?? {}) as { readonly salt?: unknown };
    return [password, { ...given, salt: given.salt ?? random(SALT_BYTES) }];
  },
};
const SALT_RESULT: HashFunction = {
  replaceSalt: (result, random) => {
    const base64 = random(SALT_BYTES).toString('base64');
    const salt = base64.replace(/[^=]/g, (digit) => BCRYPT_BASE64[BASE64.indexOf(digit)]!);
    return result.replace(/[^$]+$/, ({ length }) => salt.slice(0, length));
  },
};

/** The native functions of each package. Each may also have a variant with a `Sync` suffix. */
const PACKAGES: readonly (readonly [RegExp, Readonly<Record<string, HashFunction>>])[] = [
  [/^bcrypt$/, { gen_salt: PURE, encrypt: PURE, compare: PURE }],
  [/^argon2$/, { hash: PURE }],
  [/^@node-rs\/bcrypt(?:-|$)/, { genSalt: SALT_RESULT, hash: SALT_ARGUMENT, verify: PURE }],
  [/^@node-rs\/argon2(?:-|$)/, { hash: SALT_OPTION, hashRaw: SALT_OPTION, verify: PURE }],
];

/** Returns undefined unless the package is a known password hashing add-on. */
export function findHashFunctions(
  packageName: string,
): Readonly<Record<string, HashFunction>> | undefined {
  return PACKAGES.find(([pattern]) => pattern.test(packageName))?.[1];
}
