import { ProjectError, showPath } from '../../../files/index.ts';
import { readHar } from './har.ts';
import { readHttpFile } from './http-file.ts';
import { JsonNode } from './json-node.ts';
import { readPostman } from './postman.ts';
import { RecordedSession } from './recorded-session.ts';
import { readRecordingText } from './recording-file.ts';
import type { Recording } from './recording.ts';
import { toApi, type RecordedApi } from './to-api.ts';

const MAX_REQUESTS = 10_000;

/**
 * Reads a HAR file, a Postman collection or an `.http` file.
 * @throws ProjectError with the place of a mistake. It never quotes a value of the file.
 */
export function readRecordedRequests(file: string): RecordedApi {
  return toApi(readSession(file));
}

/** @throws ProjectError if the file has no usable request. */
export function readSession(file: string): RecordedSession {
  const recording = readRecording(readRecordingText(file), file);
  const count = recording.requests.length;
  if (count > MAX_REQUESTS)
    throw new ProjectError(
      `the file has ${count} requests, and the limit is ${MAX_REQUESTS}`,
      'Export only the requests of the main workflows.',
      showPath(file),
    );
  const session = new RecordedSession(recording, file);
  if (session.requests.length > 0) return session;
  throw (
    recording.mistakes[0] ??
    new ProjectError(
      count === 0
        ? 'the file has no requests'
        : 'the file has only failed requests, preflights and static assets',
      'Add a successful GET, POST, PUT, PATCH or DELETE request to the API.',
      showPath(file),
    )
  );
}

function readRecording(text: string, file: string): Recording {
  const isJson = /\.(?:har|json)$/i.test(file) || /^\s*(?:\[|\{(?!\{))/.test(text);
  if (!isJson) return readHttpFile(text, file);
  const parsed = JsonNode.parse(text, file);
  if (parsed.get('log').exists) return readHar(parsed);
  // The Postman API wraps a collection.
  const root = parsed.get('collection').exists ? parsed.get('collection') : parsed;
  if (root.get('item').exists) return readPostman(root, file);
  if (root.get('requests').exists)
    root.fail(
      'Postman collections of version 1 are not supported',
      'Export it as Collection v2.1.',
    );
  if (root.get('values').exists)
    root.fail(
      'this is a Postman environment',
      'Name the collection. The environment beside it is read too.',
    );
  if (root.get('paths').exists)
    root.fail('this is an OpenAPI description', 'Pass it with --openapi.');
  return root.fail(
    'expected a HAR file (with `log`) or a Postman collection (with `item`)',
    'Export the requests as HAR or as Collection v2.1, or write an .http file.',
  );
}
