// What the agent says, asked for again and again. The page keeps the last answers and when they came.

const SLOW_FROM = 50; // clusters; the list of more is long, and is asked for less often
const DEADLINE = 5_000;

/** The answer to one question, or null where there is none such. Paths are relative, so that the page works behind any prefix. */
export async function ask(path, method = 'GET') {
  const answer = await fetch(path, { method, signal: AbortSignal.timeout(DEADLINE) }).catch((failure) => {
    throw failure.name === 'TimeoutError' ? failure : new Error('connection failed');
  });
  // A component that is not ready is answered with 503, and its reasons.
  if (answer.status === 404) {
    return null;
  }
  const json = await answer.json();
  if (json.error) {
    throw new Error(`${json.error}: ${json.remedy}`);
  }
  return json;
}

const clusterPath = (name) => `api/v1/clusters/${encodeURIComponent(name)}`;

/** Whether a member may be restarted now. */
export const restartAdvice = (cluster, member) =>
  ask(`${clusterPath(cluster)}/safe-to-restart?member=${encodeURIComponent(member)}`);

/** Looks at the agent again and again, one look after the other. */
export class Agent {
  /** What it said last; null until it has said anything. */
  picture = null;
  /** Why the last look failed; null when it did not. */
  failure = null;
  #ahead = 0;
  #looks = 0;
  #demo = true;
  #timer;

  /**
   * @param choose which of some clusters to ask about in full, given all incidents as well
   * @param changed called after each look
   */
  constructor(choose, changed) {
    this.choose = choose;
    this.changed = changed;
  }

  /** The agent's time in milliseconds, whatever this machine's clock says. */
  now() {
    return Date.now() + this.#ahead;
  }

  /** Looks now, and from then on again and again. */
  async look() {
    clearTimeout(this.#timer);
    const look = ++this.#looks;
    try {
      const picture = await this.#ask();
      if (look !== this.#looks) {
        return; // Another was asked for meanwhile, and is newer.
      }
      this.picture = picture;
      this.failure = null;
      this.#ahead = Date.parse(picture.overview.generated_at) - Date.now();
    } catch (failure) {
      if (look !== this.#looks) {
        return;
      }
      this.failure = failure.name === 'TimeoutError' ? `timed out after ${DEADLINE / 1000} s` : failure.message;
    }
    this.#timer = setTimeout(() => this.look(), this.picture?.overview.clusters.length > SLOW_FROM ? 5_000 : 1_000);
    this.changed();
  }

  async #ask() {
    const [overview, itself, { incidents }, { blind_spots: blindSpots }] = await Promise.all([
      ask('api/v1/clusters'),
      ask('health/agent'),
      ask('api/v1/incidents'),
      ask('api/v1/blind-spots'),
    ]);
    const chosen = this.choose(overview.clusters, incidents);
    const [cluster, history, faults] = await Promise.all([
      chosen && ask(clusterPath(chosen)),
      chosen && ask(`${clusterPath(chosen)}/rounds`),
      this.#demo && ask('api/v1/demo/faults'),
    ]);
    this.#demo = Boolean(faults); // Only a demonstration knows them, and it does not become one.
    return { overview, itself, incidents, blindSpots, cluster, rounds: history?.rounds ?? [], faults };
  }
}
