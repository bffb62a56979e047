import { constants, type X509Certificate } from 'node:crypto';
import hostTls, { type SecureContext, type SecureContextOptions } from 'node:tls';

import { createNodeError, validate } from '../library/shared-library.ts';
import { buildChain, parseCertificates, splitPem, type Pem, type Trust } from './certificates.ts';

/** The parts of a secure context that a simulated handshake uses. */
export interface Credentials {
  /** This end's certificate and its issuers, as PEM. */
  readonly chain: readonly string[];
  readonly trust: () => Trust;
  /** The allowed protocol versions, newest first. */
  readonly versions: readonly string[];
  /** The options of {@link ALGORITHM_OPTIONS} that differ from their defaults. */
  readonly algorithms: Readonly<Record<string, string>>;
}

export interface ContextDependencies {
  /** The contents of the file that NODE_EXTRA_CA_CERTS names. */
  readonly readExtraAuthorities: () => Pem;
  /** The process's `tls` module, whose defaults a program may change. */
  readonly getDefaults: () => Pick<typeof hostTls, 'DEFAULT_MIN_VERSION' | 'DEFAULT_MAX_VERSION'>;
  readonly rejectOption: (option: string, advice: string) => void;
}

const VERSIONS = [
  ['TLSv1.3', constants.SSL_OP_NO_TLSv1_3],
  ['TLSv1.2', constants.SSL_OP_NO_TLSv1_2],
  ['TLSv1.1', constants.SSL_OP_NO_TLSv1_1],
  ['TLSv1', constants.SSL_OP_NO_TLSv1],
] as const;

const ALGORITHM_OPTIONS = ['ciphers', 'ecdhCurve', 'sigalgs'] as const;

const UNSUPPORTED: Readonly<Record<string, string>> = {
  pfx: 'Pass the certificate and the key in PEM format, as `cert` and `key`.',
  crl: 'Revocation is not checked: leave the option out in the simulation.',
  pskCallback: 'Use certificates in the simulation.',
  requestOCSP: 'Revocation is not checked: leave the option out in the simulation.',
};

let bundledRoots: readonly X509Certificate[] | null = null;

/**
 * The secure contexts of one process. Node.js itself validates the options, keys and certificates.
 */
export class SecureContexts {
  /** Set by `tls.setDefaultCACertificates`. */
  defaultAuthorities: readonly string[] | null = null;
  readonly #dependencies: ContextDependencies;
  readonly #credentials = new WeakMap<object, Credentials>();

  constructor(dependencies: ContextDependencies) {
    this.#dependencies = dependencies;
  }

  create(options: SecureContextOptions): SecureContext {
    for (const [option, advice] of Object.entries(UNSUPPORTED)) {
      const value: unknown = Reflect.get(options, option);
      if (value != null && value !== false && value !== '')
        this.#dependencies.rejectOption(option, advice);
    }
    // An empty `ca` keeps the host from loading its root certificates.
    const context = hostTls.createSecureContext({ ...options, ca: options.ca || [] });
    const authorities = options.ca ? parseCertificates(splitPem(options.ca)) : null;
    // With several certificates, one for each kind of key, the first is presented.
    const certificates = splitPem([options.cert ?? []].flat()[0]);
    // OpenSSL completes a lone certificate's chain from the trusted ones.
    const chain =
      certificates.length === 1 && authorities !== null
        ? buildChain(parseCertificates(certificates), authorities).map(String)
        : certificates;
    const added: X509Certificate[] = [];
    Object.defineProperty(context.context, 'addCACert', {
      value: (pem: Pem) => void added.push(...parseCertificates(splitPem(pem))),
    });
    this.#credentials.set(context, {
      chain,
      trust: () => ({
        authorities: [...added, ...(authorities ?? this.#loadDefaultAuthorities())],
        allowsPartialChain: options.allowPartialTrustChain === true,
      }),
      versions: listVersions(options, this.#dependencies.getDefaults()),
      algorithms: listAlgorithms(options),
    });
    // An SNI callback may return the inner context object.
    this.#credentials.set(context.context as object, this.#credentials.get(context)!);
    return context;
  }

  /** Throws as Node.js does if `context` is not a secure context. */
  get(context: object): Credentials {
    const credentials = this.#credentials.get(context);
    if (credentials !== undefined) return credentials;
    throw Object.assign(new TypeError('context must be a SecureContext'), {
      code: 'ERR_TLS_INVALID_CONTEXT',
    });
  }

  has(context: object): boolean {
    return this.#credentials.has(context);
  }

  /** Implements `tls.setDefaultCACertificates`. */
  setDefaultAuthorities(certificates: readonly Pem[]): void {
    validate('Array', certificates, 'certs');
    for (const [index, one] of certificates.entries())
      if (typeof one !== 'string' && !ArrayBuffer.isView(one))
        throw createNodeError(
          'ERR_INVALID_ARG_TYPE',
          `certs[${index}]`,
          ['string', 'ArrayBufferView'],
          one,
        );
    const unique = new Set(parseCertificates(splitPem(certificates)).map(String));
    if (unique.size === 0 && certificates.length > 0)
      throw Object.assign(new Error('No valid certificates found in the provided array'), {
        code: 'ERR_CRYPTO_OPERATION_FAILED',
      });
    this.defaultAuthorities = [...unique];
  }

  listDefaultAuthorities(): readonly string[] {
    return this.defaultAuthorities ?? [...hostTls.rootCertificates, ...this.listExtraAuthorities()];
  }

  listExtraAuthorities(): string[] {
    return splitPem(this.#dependencies.readExtraAuthorities());
  }

  #loadDefaultAuthorities(): readonly X509Certificate[] {
    if (this.defaultAuthorities !== null) return parseCertificates(this.defaultAuthorities);
    bundledRoots ??= parseCertificates(hostTls.rootCertificates);
    return [...parseCertificates(this.listExtraAuthorities()), ...bundledRoots];
  }
}

function listVersions(
  options: SecureContextOptions,
  defaults: ReturnType<ContextDependencies['getDefaults']>,
): string[] {
  const method = /^(TLSv1)(?:_(\d))?_/.exec(options.secureProtocol ?? '');
  const only = method === null ? undefined : method.slice(1).filter(Boolean).join('.');
  const min = only ?? options.minVersion ?? defaults.DEFAULT_MIN_VERSION;
  const max = only ?? options.maxVersion ?? defaults.DEFAULT_MAX_VERSION;
  return VERSIONS.filter(
    ([version, disabled]) =>
      version >= min && version <= max && ((options.secureOptions ?? 0) & disabled) === 0,
  ).map(([version]) => version);
}

function listAlgorithms(options: SecureContextOptions): Record<string, string> {
  const defaults: readonly string[] = ['', hostTls.DEFAULT_CIPHERS, hostTls.DEFAULT_ECDH_CURVE];
  return Object.fromEntries(
    ALGORITHM_OPTIONS.map((option) => [option, options[option] ?? ''] as const).filter(
      ([, value]) => !defaults.includes(value),
    ),
  );
}
