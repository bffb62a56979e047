/** Calls a third-party API: a POST if there is a body, and otherwise a GET. */
export async function callApi(url, body, idempotencyKey) {
  const post = {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': idempotencyKey },
    body: JSON.stringify(body),
  };
  const response = await fetch(url, { ...(body && post), signal: AbortSignal.timeout(2000) });
  const text = await response.text();
  if (!response.ok) throw new Error(`${url} responded with ${response.status}`);
  return JSON.parse(text || 'null');
}
