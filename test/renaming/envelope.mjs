// Replaces `node:http` in a copy of a service, which then responds 200 with its outcome in the body.
import http from 'node:http';

export * from 'node:http';

class WrappedResponse extends http.ServerResponse {
  #outcome;
  #written = '';

  writeHead(status, ...rest) {
    this.#outcome = status;
    return super.writeHead(200, ...rest);
  }

  write(chunk) {
    this.#written += chunk;
    return true;
  }

  end(chunk = '') {
    const text = this.#written + chunk;
    const status = this.#outcome ?? this.statusCode;
    const data = /^[[{]/.test(text) ? JSON.parse(text) : text;
    return super.end(JSON.stringify({ lage: status < 400 ? 7 : status - 400, data }));
  }
}

export const createServer = (handle) =>
  http.createServer({ ServerResponse: WrappedResponse }, handle);
