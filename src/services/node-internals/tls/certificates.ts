import { X509Certificate } from 'node:crypto';
import type { DetailedPeerCertificate } from 'node:tls';

export type Pem = string | Uint8Array;

const PEM_CERTIFICATE = /-----BEGIN (?:TRUSTED |X509 )?CERTIFICATE-----[^-]+-----END [^-]+-----/g;
const PURPOSES = { server: '1.3.6.1.5.5.7.3.1', client: '1.3.6.1.5.5.7.3.2' } as const;

const FAILURES = {
  DEPTH_ZERO_SELF_SIGNED_CERT: 'self-signed certificate',
  SELF_SIGNED_CERT_IN_CHAIN: 'self-signed certificate in certificate chain',
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: 'unable to verify the first certificate',
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: 'unable to get local issuer certificate',
  UNABLE_TO_GET_ISSUER_CERT: 'unable to get issuer certificate',
  CERT_SIGNATURE_FAILURE: 'certificate signature failure',
  CERT_HAS_EXPIRED: 'certificate has expired',
  INVALID_PURPOSE: 'unsupported certificate purpose',
} as const;

export interface Trust {
  readonly authorities: readonly X509Certificate[];
  /** Whether a trusted certificate that is not self-signed may end a chain. */
  readonly allowsPartialChain: boolean;
}

/** Splits PEM bundles into single certificates. */
export function splitPem(bundles: Pem | readonly Pem[] | null | undefined): string[] {
  return [bundles ?? []]
    .flat()
    .flatMap((bundle) => Buffer.from(bundle).toString().match(PEM_CERTIFICATE) ?? []);
}

export function parseCertificates(pems: readonly string[]): X509Certificate[] {
  return pems.map((pem) => new X509Certificate(pem));
}

const isSelfSigned = (certificate: X509Certificate): boolean =>
  certificate.subject === certificate.issuer && certificate.verify(certificate.publicKey);

/**
 * Follows issuers from the first of `presented`, preferring trusted ones, as far as they are known.
 */
export function buildChain(
  presented: readonly X509Certificate[],
  authorities: readonly X509Certificate[],
): X509Certificate[] {
  const chain = presented.slice(0, 1);
  const candidates = [...authorities, ...presented];
  for (let last = chain[0]; last !== undefined && !isSelfSigned(last);) {
    const subject: X509Certificate = last;
    last = candidates.find((issuer) => !chain.includes(issuer) && subject.checkIssued(issuer));
    if (last !== undefined) chain.push(last);
  }
  return chain;
}

/**
 * Verifies a chain from {@link buildChain}, and returns the error that OpenSSL would report. The
 * start of a validity period is not checked: simulated time begins before most test certificates
 * were issued.
 */
export function verifyChain(
  chain: readonly X509Certificate[],
  trust: Trust,
  role: keyof typeof PURPOSES,
  nowMs: number,
): (Error & { readonly code: string }) | null {
  const code = findFailure(chain, trust, role, nowMs);
  return code === null ? null : Object.assign(new Error(FAILURES[code]), { code });
}

function findFailure(
  chain: readonly X509Certificate[],
  { authorities, allowsPartialChain }: Trust,
  role: keyof typeof PURPOSES,
  nowMs: number,
): keyof typeof FAILURES | null {
  const top = chain.at(-1);
  if (top === undefined) return 'UNABLE_TO_GET_ISSUER_CERT';
  // Node.js reports the last problem that OpenSSL finds, so these are in the reverse of its order.
  if (chain.some(({ validTo }) => Date.parse(validTo) < nowMs)) return 'CERT_HAS_EXPIRED';
  if (chain.slice(1).some((issuer, index) => !chain[index]!.verify(issuer.publicKey)))
    return 'CERT_SIGNATURE_FAILURE';
  const isTrusted = authorities.some(({ raw }) => raw.equals(top.raw));
  if (isSelfSigned(top)) {
    if (!isTrusted)
      return chain.length === 1 ? 'DEPTH_ZERO_SELF_SIGNED_CERT' : 'SELF_SIGNED_CERT_IN_CHAIN';
  } else if (!(isTrusted && allowsPartialChain)) {
    if (chain.length === 1) return 'UNABLE_TO_VERIFY_LEAF_SIGNATURE';
    return isTrusted ? 'UNABLE_TO_GET_ISSUER_CERT' : 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY';
  }
  const isUnsuitable = (certificate: X509Certificate, depth: number): boolean => {
    // Despite its name, `keyUsage` holds the extended key usage. If it is absent, any usage is
    // allowed.
    const usage = certificate.keyUsage as readonly string[] | undefined;
    const mayIssue = certificate.ca || isSelfSigned(certificate);
    return usage?.includes(PURPOSES[role]) === false || (depth > 0 && !mayIssue);
  };
  return chain.some(isUnsuitable) ? 'INVALID_PURPOSE' : null;
}

/**
 * The result of `getPeerCertificate(true)`: each certificate links to its issuer, and a root to
 * itself.
 */
export function describeChain(chain: readonly X509Certificate[]): DetailedPeerCertificate {
  const described = chain.map((one) => one.toLegacyObject() as DetailedPeerCertificate);
  for (const [index, one] of described.entries()) {
    const issuer = described[index + 1] ?? (isSelfSigned(chain[index]!) ? one : undefined);
    if (issuer !== undefined) one.issuerCertificate = issuer;
  }
  return described[0] ?? ({} as DetailedPeerCertificate);
}
