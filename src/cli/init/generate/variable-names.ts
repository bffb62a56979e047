import {
  getResource,
  OWN_ACCOUNT,
  SECOND,
  splitWords,
  toCamelCase,
  type ClientPlan,
} from '../../../services/discovery/index.ts';

/** The names that the generated code uses for something else, and reserved words. */
const TAKEN =
  /^(assert|auth|check|crypto|data|env\d*|http|id|n|client|setup|round|replay|recorded|simulation|succeed|session|visitor|visit|wait|response|success|responses|postgres|mysql|redis|mongodb|smtp|kafka|rabbitmq|arguments|await|break|case|catch|class|const|continue|debugger|default|delete|do|else|enum|eval|export|extends|false|finally|for|function|if|implements|import|in|instanceof|interface|let|new|null|package|private|protected|public|return|static|super|switch|this|throw|true|try|typeof|undefined|var|void|while|with|yield|\d.*)$/;

/** Names the variables of the generated client. Each name is used for one thing. */
export class VariableNames {
  readonly #plan: ClientPlan;
  readonly #names = new Map<string, string>();

  constructor(plan: ClientPlan) {
    this.#plan = plan;
  }

  /** Returns `order` for the shared item that `POST /orders` created. */
  getShared(source: string): string {
    if (source === this.#plan.visit.cookiesFrom) return this.#choose(source, 'page');
    if (this.#plan.login.has(source))
      return this.#choose(source, source === OWN_ACCOUNT ? 'account' : 'login');
    return this.#choose(
      source,
      `${source.endsWith(SECOND) ? 'other ' : ''}${this.#getNoun(source)}`,
    );
  }

  /** Returns `newOrder` for an item that only one request uses. */
  getOwn(source: string, step: string): string {
    return this.#choose(`${source} for ${step}`, `new ${this.#getNoun(source)}`);
  }

  /** Returns `orderBody` for the function that makes the body of `POST /orders`. */
  getBodyFunction(source: string): string {
    return this.#choose(`body of ${source}`, `${this.#getNoun(source)} body`);
  }

  #getNoun(source: string): string {
    const resource = getResource(this.#plan.sources.get(source)!.template.route);
    return /^(register|sign[uU]p|registration)$/.test(resource) ? 'user' : resource || 'item';
  }

  #choose(key: string, wish: string): string {
    const known = this.#names.get(key);
    if (known !== undefined) return known;
    const plain = toCamelCase(splitWords(wish));
    const base = TAKEN.test(plain) ? toCamelCase(['shared', ...splitWords(wish)]) : plain;
    const used = new Set([...this.#names.values(), ...this.#plan.givenNames]);
    let name = base;
    for (let count = 2; used.has(name); count += 1) name = `${base}${count}`;
    this.#names.set(key, name);
    return name;
  }
}
