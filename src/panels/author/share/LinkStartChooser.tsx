import styles from './SharePopover.module.css';

/** For each starting point of a link, the link's label and a phrase that completes "The link opens …". */
export const LINK_START_LABELS = {
  moment: {
    label: 'Link to this moment',
    opens: 'this run, paused at this moment',
  },
  start: {
    label: 'Link from the start',
    opens: 'this run at its beginning',
  },
  challenge: {
    label: 'Link to the challenge',
    opens: 'the challenge, without its solution',
  },
} as const;

const CHOICES = {
  moment: 'At this moment',
  code: 'With my code',
  lab: 'Without my code',
  start: 'From the start',
  challenge: 'As a challenge',
  tour: 'All four scenes',
  play: 'Play my run',
  paused: 'Paused here',
} as const;

interface LinkStartChooserProps<Choice> {
  readonly label?: string;
  readonly choices: readonly Choice[];
  /** The run's current time as text, shown after the choice "At this moment". */
  readonly time?: string;
  readonly start: Choice;
  readonly onChange: (start: Choice) => void;
}

/** Chooses where a link, a file or an embed opens. */
export const LinkStartChooser = <Choice extends keyof typeof CHOICES>({
  choices,
  label = 'What to share',
  onChange,
  start,
  time,
}: LinkStartChooserProps<Choice>) => (
  <div className={styles['starts']} role="radiogroup" aria-label={label}>
    {[...new Set(choices)].map((value) => (
      <label key={value}>
        <input
          type="radio"
          name={label}
          checked={start === value}
          onChange={() => onChange(value)}
        />{' '}
        {CHOICES[value]}
        {value === 'moment' && time && `, ${time}`}
      </label>
    ))}
  </div>
);
