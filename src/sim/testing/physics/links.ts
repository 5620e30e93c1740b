import type { WorldView } from '../../protocol/world-view.ts';
import type { EventRecord, InterventionRecord, MessageInFlight } from '../../run/record.ts';
import type { InterventionOf, LinkSettings } from '../../scenario/intervention.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { NodeLaws, Report } from './nodes.ts';

interface Journey {
  readonly from: string;
  readonly to: string;
  readonly sequence: number;
  /** Null for a scripted duplicate, whose time no record states. */
  dueMicros: number | null;
  isOrdered: boolean;
  isCut: boolean;
  isForced: boolean;
  readonly mayBeLost: boolean;
}

const nameOf = ({ copy, from, sequence, to }: MessageInFlight): string =>
  `${from}>${to}#${sequence}+${copy}`;

/** The laws of links: a message takes its link's latency, in order, and is lost only for a reason. */
export class LinkLaws {
  readonly #journeys = new Map<string, Journey>();
  readonly #cuts = new Set<string>();
  readonly #lastSequences = new Map<string, number>();
  readonly #changes: (InterventionOf<'setLink'> & { readonly known: readonly string[] })[] = [];
  #isHolding = false;
  #releasedAtMicros = 0;
  readonly #scenario: Scenario;
  readonly #nodes: NodeLaws;
  readonly #report: Report;

  constructor(scenario: Scenario, nodes: NodeLaws, report: Report) {
    [this.#scenario, this.#nodes, this.#report] = [scenario, nodes, report];
  }

  observe(record: EventRecord): void {
    if (record.kind === 'intervention') this.#act(record);
    if (record.kind === 'deliver') this.#deliver(record.message, record.atMicros);
    if (record.kind === 'lost') this.#lose(record.message, record.reason, record.atMicros);
    for (const message of record.sent) this.#send(message, record);
  }

  /** Compares the messages that a world shows with those that must be on their way. */
  inspect(world: Pick<WorldView, 'messages' | 'nowMicros'>): void {
    const shown = new Set(world.messages().map(nameOf));
    for (const [name, { dueMicros, to }] of this.#journeys) {
      const isPaused = this.#nodes.statusOf(to) === 'paused';
      const isDue = dueMicros !== null && dueMicros <= world.nowMicros;
      if (!shown.delete(name) && !(isPaused && (isDue || dueMicros === null)))
        this.#report('a message vanishes in flight', name);
      if (isDue && dueMicros < world.nowMicros && !isPaused && !this.#isHolding)
        this.#report('a message is overdue', name);
    }
    for (const name of shown) this.#report('a message appears from nowhere', name);
  }

  #settingsOf(from: string, to: string): Partial<LinkSettings> {
    const { network, regions } = this.#scenario;
    const [row = -1, column = -1] = [from, to].map((id) => {
      const index = regions?.names.findIndex(({ nodes }) => nodes.includes(id)) ?? -1;
      return index < 0 && regions?.placed
        ? (Number(id.slice(1)) - 1) % regions.names.length
        : index;
    });
    const latencyMicros = regions?.latencyMicros[row]?.[column];
    const changes = this.#changes.filter(
      (each) =>
        (each.from ?? from) === from &&
        (each.to ?? to) === to &&
        (!(each.from ?? each.to) || [from, to].every((id) => each.known.includes(id))),
    );
    const own: Partial<LinkSettings> = Object.assign(
      { ...network, ...(latencyMicros && { latencyMicros }) },
      ...changes.map(({ settings }) => settings),
    );
    if (!from.startsWith('n') || !to.startsWith('n')) return own;
    const { extraDelayMicros = 0, loss = 0 } = Object.assign(
      {},
      ...changes.map(({ betweenServers }) => betweenServers),
    );
    const [least, most] = own.latencyMicros ?? [8_000, 14_000];
    return { ...own, latencyMicros: [least, most + extraDelayMicros], loss: own.loss || loss };
  }

  #send(message: MessageInFlight, { atMicros, effects }: EventRecord): void {
    const { arrivesAtMicros, copy, from, sequence, to } = message;
    const settings = this.#settingsOf(from, to);
    const { latencyMicros: [least, most] = [8_000, 14_000], spread = 'even' } = settings;
    const isOrdered =
      copy === 0 &&
      !settings.reordering &&
      !effects.some((effect) => effect.kind === 'send' && effect.lateMicros);
    if (arrivesAtMicros - atMicros < least)
      this.#report('a message outruns its link', nameOf(message));
    const isBounded = isOrdered && spread === 'even' && !this.#scenario.costs;
    const isBehind = (other: Journey): boolean =>
      other.from === from && other.to === to && (other.dueMicros ?? Infinity) >= arrivesAtMicros;
    if (
      isBounded &&
      arrivesAtMicros - atMicros > most &&
      ![...this.#journeys.values()].some(isBehind)
    )
      this.#report('a message waits behind none', nameOf(message));
    this.#journeys.set(nameOf(message), {
      from,
      to,
      sequence,
      dueMicros: arrivesAtMicros,
      isOrdered,
      isCut: this.#cuts.has(`${from}>${to}`),
      isForced: false,
      mayBeLost: Boolean(settings.loss),
    });
  }

  #end(message: MessageInFlight): Journey | undefined {
    const journey = this.#journeys.get(nameOf(message));
    if (!this.#journeys.delete(nameOf(message)))
      this.#report('a message ends twice, or was never sent', nameOf(message));
    return journey;
  }

  #deliver(message: MessageInFlight, atMicros: number): void {
    const journey = this.#end(message);
    if (journey === undefined) return;
    const { dueMicros, from, isCut, isForced, isOrdered, sequence, to } = journey;
    const [name, link] = [nameOf(message), `${from}>${to}`];
    const freeMicros = Math.max(this.#nodes.resumedAtMicros(to), this.#releasedAtMicros);
    if (atMicros < (dueMicros ?? 0)) this.#report('a message arrives early', name);
    if (atMicros > Math.max(dueMicros ?? atMicros, freeMicros))
      this.#report('a message arrives late', name);
    if (isCut) this.#report('a message crosses a cut', name);
    if (this.#isHolding && !isForced) this.#report('a held message arrives', name);
    if (!isOrdered) return;
    if (sequence < (this.#lastSequences.get(link) ?? 0))
      this.#report('a message is overtaken', name);
    this.#lastSequences.set(link, sequence);
  }

  #lose(message: MessageInFlight, reason: MessageInFlight['lossReason'], atMicros: number): void {
    const journey = this.#end(message);
    if (journey === undefined) return;
    const { dueMicros, from, isCut, mayBeLost, to } = journey;
    const hasCause = {
      // A held message is still on its link after its time.
      cut: isCut || (this.#cuts.has(`${from}>${to}`) && (this.#isHolding || dueMicros === null)),
      loss: mayBeLost,
      dropped: true,
      'receiver-down': this.#nodes.statusOf(to) === 'down' && (dueMicros ?? 0) <= atMicros,
      'sender-down': this.#nodes.statusOf(from) === 'down' && this.#scenario.costs !== undefined,
    };
    if (reason === null || !hasCause[reason])
      this.#report(`a message is lost without a cause (${reason})`, nameOf(message));
  }

  #setCut(from: string, to: string, isCut: boolean, atMicros: number): void {
    this.#cuts[isCut ? 'add' : 'delete'](`${from}>${to}`);
    if (!isCut) return;
    // One that has reached a paused node is past the cut.
    const isPaused = this.#nodes.statusOf(to) === 'paused';
    for (const journey of this.#journeys.values())
      if (journey.from === from && journey.to === to)
        journey.isCut ||= !isPaused || (journey.dueMicros ?? 0) > atMicros;
  }

  #act({
    atMicros,
    destroyed,
    entry: { intervention: action },
    skipped,
    touched,
  }: InterventionRecord): void {
    if (skipped !== undefined) return;
    if (action.kind === 'cut' || action.kind === 'mend')
      this.#setCut(action.from, action.to, action.kind === 'cut', atMicros);
    if (action.kind === 'heal') this.#cuts.clear();
    if (action.kind === 'heal' && action.resetsLinks) this.#changes.length = 0;
    if (action.kind === 'partition') {
      const sideOf = (id: string): number => action.groups.findIndex((group) => group.includes(id));
      const parted = this.#nodes.ids.filter((id) => id.startsWith('n') || sideOf(id) >= 0);
      for (const from of parted)
        for (const to of parted) this.#setCut(from, to, sideOf(from) !== sideOf(to), atMicros);
    }
    if (action.kind === 'setLink') this.#changes.push({ ...action, known: this.#nodes.ids });
    if (action.kind === 'hold' || action.kind === 'release')
      this.#isHolding = action.kind === 'hold';
    if (action.kind === 'release') this.#releasedAtMicros = atMicros;
    const journey = touched && this.#journeys.get(nameOf(touched));
    if (touched && action.kind === 'duplicate') {
      const { from, sequence, to } = touched;
      const flags = { isOrdered: false, isCut: false, isForced: false, mayBeLost: false };
      this.#journeys.set(nameOf(touched), { from, to, sequence, dueMicros: null, ...flags });
    } else if (touched && journey) {
      journey.isOrdered = false;
      // A message that was going to be lost outlasts a cut, and can be saved once that has healed.
      if (touched.lossReason === 'loss' && action.kind === 'deliverNow')
        journey.isCut = this.#cuts.has(`${journey.from}>${journey.to}`);
      journey.isForced ||= action.kind === 'deliverNow';
      if (action.kind !== 'delay') journey.dueMicros = atMicros;
      else if (journey.dueMicros !== null) journey.dueMicros += action.byMicros;
    }
    for (const message of destroyed) this.#lose(message, message.lossReason, atMicros);
  }
}
