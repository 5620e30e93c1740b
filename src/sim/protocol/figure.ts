import type { MessageId, NodeId } from '../data/identifiers.ts';
import type { Micros } from '../data/time.ts';
import type { Scenario } from '../scenario/scenario.ts';

/** A colour given by its meaning. Epochs and values have the same colours as on the stage. */
export type FigureColour =
  | 'neutral'
  | 'accent'
  | 'good'
  | 'bad'
  | 'caution'
  | 'active'
  | 'done'
  | { readonly epoch: number | null }
  | { readonly value: string };

/** How a box is drawn. By convention `filled` is final, `outlined` tentative and `dashed` missing. */
export type BoxStyle = 'filled' | 'tinted' | 'outlined' | 'dashed' | 'plain';

/** A grid cell or a graph vertex. */
export interface FigureBox {
  readonly text: string;
  /** Replaces the text and the details in a grid that is too narrow for them, or a lone text that does not fit. */
  readonly shortText?: string;
  /** Smaller lines below the text. */
  readonly details?: readonly string[];
  readonly colour?: FigureColour;
  /** Defaults to `outlined`. */
  readonly style?: BoxStyle;
  /** Draws a second outline. */
  readonly isMarked?: boolean;
  /** Strikes out the text of something that has been discarded. */
  readonly isStruck?: boolean;
  /** Set for a log entry that writes nothing, which a grid draws as a sliver. */
  readonly isNoOp?: boolean;
  /** The copy that a grid's cell shows, whose colour and fill it gets from the stage. In a log, the index identifies it. */
  readonly copy?: { readonly id: string; readonly request?: string | undefined } | undefined;
  /** Shades this fraction of the width, from 0 to 1, like a bar. */
  readonly fraction?: number;
  /** The nodes that are highlighted together with the box. */
  readonly nodes?: readonly NodeId[];
}

/** The heading of a grid row, a grid column or a lifeline. */
export interface FigureHeading {
  readonly label: string;
  readonly detail?: string;
  readonly colour?: FigureColour;
  readonly node?: NodeId;
  /** Set if that node has crashed. */
  readonly isDown?: boolean;
  readonly isHighlighted?: boolean;
  /** Outlines a grid's column and writes this below it. */
  readonly callout?: string;
}

/** The meaning of each box style, for the legend and the text alternative. */
export type FigureLegend = Readonly<Partial<Record<BoxStyle | 'marked', string>>>;

/** A table of boxes, such as nodes by log index. */
export interface GridDiagram {
  readonly kind: 'grid';
  /** What the columns count: `index`, `slot`. A narrow grid with an axis omits its first columns. */
  readonly axis?: string;
  /** Set if the columns are the indices of a log in `replicas.data`, to its name or `''`. The page then marks conflicts, and always shows a cell's first detail. */
  readonly log?: string;
  readonly columns: readonly FigureHeading[];
  readonly rows: readonly (FigureHeading & { readonly cells: readonly (FigureBox | null)[] })[];
  readonly legend?: FigureLegend;
}

/** A vertex of a layered graph. */
export interface GraphVertex extends FigureBox {
  readonly id: string;
  /** The position along the graph's direction. */
  readonly layer: number;
  /** The position across it. Without lanes, the vertices of a layer are centred in order. */
  readonly lane?: number;
  /** In a history, it moves to the first layer that is shown instead of being omitted. */
  readonly isCurrent?: boolean;
  /** Text below the box. */
  readonly caption?: string;
}

/** A tree or a directed acyclic graph in layers, or a small graph with cycles `around` an ellipse. */
export interface GraphDiagram {
  readonly kind: 'graph';
  readonly direction: 'right' | 'down' | 'around';
  /** Whether the first layers are history, which may be omitted when space is short. */
  readonly isHistory?: boolean;
  readonly vertices: readonly GraphVertex[];
  /** Only a graph that is drawn `around` shows the labels and colours. */
  readonly edges: readonly {
    readonly from: string;
    readonly to: string;
    readonly label?: string;
    readonly colour?: FigureColour;
  }[];
  readonly legend?: FigureLegend;
}

/** A message in a sequence diagram. Positions count steps: 2.5 is the middle of the third step. */
export interface SequenceArrow {
  readonly id: MessageId;
  /** The labels of the two lifelines. */
  readonly from: string;
  readonly to: string;
  readonly start: number;
  readonly end: number;
  /** By hand, a message that has not arrived is `waiting`. */
  readonly status: 'delivered' | 'in flight' | 'waiting' | 'lost';
  /** The fraction of the arrow that is drawn. */
  readonly progress: number;
  readonly label: string;
  readonly colour: FigureColour;
}

/** A node in a sequence diagram, with the positions between which it was down. */
export interface Lifeline extends FigureHeading {
  readonly outages: readonly { readonly start: number; readonly end: number | null }[];
}

/** Lifelines and messages, spaced by communication step rather than by time. */
export interface SequenceDiagram {
  readonly kind: 'sequence';
  readonly lifelines: readonly Lifeline[];
  /** The phase name of each step so far. */
  readonly steps: readonly string[];
  /** For each step, the number of equal rounds that it stands for. By default, one. */
  readonly rounds?: readonly number[];
  /** The phases that follow in the normal case, whatever this run goes on to do. */
  readonly remainingPhases: readonly string[];
  readonly arrows: readonly SequenceArrow[];
  /** Set if the early steps matter as much as the latest, so that steps get narrow before any is left out. */
  readonly keepsSteps?: boolean;
  /** The points at which a cut crosses the lifelines. */
  readonly cut?: readonly {
    readonly lifeline: string;
    readonly position: number;
    readonly label: string;
  }[];
}

/** A point on a lifeline of the space-time diagram. */
export interface SpaceTimePoint {
  readonly node: NodeId;
  readonly atMicros: Micros;
}

/** A line across the space-time diagram that divides each node's events into past and future. */
export interface Cut {
  readonly points: readonly (SpaceTimePoint & { readonly label: string })[];
  /** The messages that cross it. One that crosses backwards makes the cut inconsistent. */
  readonly crossings: readonly {
    readonly from: SpaceTimePoint;
    readonly to: SpaceTimePoint;
    readonly label: string;
    readonly direction: 'forwards' | 'backwards';
  }[];
}

/** Quantities over time. The axes start at zero unless `y` has a negative minimum, and a value holds until the next point. */
export interface SeriesDiagram {
  readonly kind: 'series';
  readonly x: { readonly label: string; readonly maximum: number };
  readonly y: { readonly label: string; readonly minimum?: number; readonly maximum: number };
  readonly series: readonly {
    readonly label: string;
    readonly colour: FigureColour;
    readonly isShaded?: boolean;
    readonly points: readonly (readonly [x: number, y: number])[];
  }[];
}

/** A space-time diagram as textbooks draw it: named events on lifelines, and the messages between them. */
export interface EventDiagram {
  readonly kind: 'events';
  readonly lifelines: readonly FigureHeading[];
  /** Each lifeline's events are in order. */
  readonly events: readonly {
    readonly name: string;
    /** An index into `lifelines`. */
    readonly lifeline: number;
    /** The position from left to right, counted from 1. */
    readonly column: number;
    /** The lifelines that have not received the event's message, because it is in flight or lost. */
    readonly awaitedBy: readonly number[];
    /** Timestamps, written above and below the event. */
    readonly above?: string;
    readonly below?: string;
  }[];
  /** `from` and `to` are indexes into `events`. */
  readonly messages: readonly {
    readonly from: number;
    readonly to: number;
    readonly label?: string;
    readonly colour?: FigureColour;
  }[];
  /** For each lifeline, the number of its events that are inside the cut. */
  readonly cut?: readonly number[];
}

/** A circle of identifiers, clockwise from 0 at the top, with arrows between its points. */
export interface RingDiagram {
  readonly kind: 'ring';
  /** The number of identifiers. */
  readonly size: number;
  /** The caption is written outside the circle. */
  readonly points: readonly (FigureBox & { readonly position: number; readonly caption: string })[];
  /** `from` and `to` are indexes into `points`. */
  readonly arrows: readonly {
    readonly from: number;
    readonly to: number;
    /** What the arrow is: `successor`, `finger 3`. */
    readonly name: string;
    readonly colour: FigureColour;
    readonly isStrong?: boolean;
  }[];
}

/** A stretch of time. An `interval` has its bounds written at its ends, and a `line` is a thin bar. */
export interface TimeSpan {
  /** What the span is. The legend lists the names of spans that have no text. */
  readonly name: string;
  readonly text?: string;
  readonly from: number;
  /** Null if it has no end. */
  readonly to: number | null;
  readonly style: BoxStyle | 'interval' | 'line';
  readonly colour: FigureColour;
}

/** A row of a timeline. With a `detail` it is twice as high, and has its intervals above its bars. */
export interface TimelineRow extends FigureHeading {
  /** Later spans are drawn over earlier ones. */
  readonly spans: readonly TimeSpan[];
  /** A moment, which a guide carries across the other rows. */
  readonly mark?: { readonly at: number; readonly text: string; readonly colour: FigureColour };
  /** Text after the last bar. */
  readonly outcome?: string;
  /** Whether the spans are cut to the axis instead of extending it. */
  readonly isBackground?: boolean;
  /** When space is short, the rows with the lowest priority are omitted. Rows without one always stay. */
  readonly priority?: number;
}

/** Rows of spans on one time axis. */
export interface TimelineDiagram {
  readonly kind: 'timeline';
  /** What the axis measures: `time (ms)`. */
  readonly axis: string;
  readonly now: number;
  /** A longer stretch in which nothing starts or ends is shortened to this, and marked with a break. */
  readonly longestGap: number;
  readonly rows: readonly TimelineRow[];
}

/** The data for one of the shared renderers. */
export type Diagram =
  | TimelineDiagram
  | RingDiagram
  | EventDiagram
  | GridDiagram
  | GraphDiagram
  | SequenceDiagram
  | SeriesDiagram;

/** One or more diagrams, stacked, that are shown beside the stage. */
export interface Figure {
  /** Names its tab in links and chapters: `block-tree`. By default it follows the title. `messages` replaces the generic sequence diagram. */
  readonly id?: string;
  /** Set if the table of all log entries is another form of this figure, and shares its tab. */
  readonly showsLogs?: boolean;
  /** A short, constant name. It labels the tab when a protocol has several figures. */
  readonly title: string;
  /** Parameters or context: `N = 3, R = 2, W = 2`. */
  readonly subtitle?: string;
  readonly diagrams: readonly Diagram[];
  /** Conclusions, shown below the diagrams except while a story asks a question. */
  readonly notes?: readonly string[];
  /** Selects this figure instead of the first, unless the user has chosen a tab. */
  readonly isPreferred?: boolean;
  /** Set if only a user's action changes `isPreferred`. Free play ignores any other preference, so that its tab stays. */
  readonly followsUser?: boolean;
  /** Replaces a long title on its tab. */
  readonly shortTitle?: string;
  /** Whole numbers that the user can change. They come back in `FigureInput.settings`. */
  readonly controls?: readonly {
    readonly name: string;
    readonly label: string;
    readonly minimum: number;
    readonly maximum: number;
    readonly value: number;
  }[];
  /** A button that opens two runs side by side. */
  readonly comparison?: { readonly label: string; readonly contrast: Contrast };
}

/** Two runs of a protocol to show side by side. */
export interface Contrast {
  readonly title: string;
  /** What to look at, in a sentence or two. */
  readonly about: string;
  readonly sides: readonly [ContrastSide, ContrastSide];
}
interface ContrastSide {
  readonly label: string;
  readonly scenario: Scenario;
}
