import { ArrowDown, ArrowUp } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { DESIGN_OPTIONS, modesOfDesign, rolesOf } from '../../../course/design/design-options.ts';
import {
  DESIGN_PROTOCOLS,
  DESIGN_SIZES,
  type LearnerDesign,
} from '../../../course/design/problem.ts';
import {
  changeProtocol,
  reorderServer,
  resizeDesign,
} from '../../../session/design/edit-design.ts';
import type { ServerOnMap } from '../../../session/design/map-view.ts';
import { formatRegion } from '../../../sim/scenario/regions.ts';
import { Button } from '../../../ui/Button.tsx';
import { IconButton } from '../../../ui/IconButton.tsx';
import { ChevronIcon } from '../../../ui/icons.tsx';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { Popover } from '../../../ui/Popover.tsx';
import { useContentSize } from '../../common/use-content-size.ts';
import styles from './DesignSetup.module.css';

interface DesignSetupProps {
  readonly design: LearnerDesign;
  readonly servers: readonly ServerOnMap[];
  readonly onChange: (design: LearnerDesign) => void;
}

const SIZES = Array.from(
  { length: DESIGN_SIZES.maximum - DESIGN_SIZES.minimum + 1 },
  (_, index) => DESIGN_SIZES.minimum + index,
);

/** The line of settings. A phone shows those that fit on one row, and More unfolds the rest over the map. */
const FoldedLine = ({ children }: { readonly children: ReactNode }) => {
  const [isOpen, setIsOpen] = useState(false);
  const [row, rowRef] = useContentSize();
  const [line, lineRef] = useContentSize();
  const overflows = line !== null && row !== null && line.height > row.height;
  return (
    <div
      ref={rowRef}
      className={styles['row']}
      role="group"
      aria-label="Setup"
      data-open={isOpen && overflows}
    >
      <div ref={lineRef} className={styles['line']}>
        {children}
      </div>
      {overflows && (
        <Button variant="link" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
          {isOpen ? 'Less' : 'More'}
        </Button>
      )}
    </div>
  );
};

interface PopoverSettingProps {
  readonly title: string;
  readonly words: ReactNode;
  readonly children: (close: () => void) => ReactNode;
}

const PopoverSetting = ({ children, title, words }: PopoverSettingProps) => {
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  const close = (): void => {
    anchor?.focus();
    setAnchor(null);
  };
  return (
    <>
      <Button
        variant="bare"
        aria-haspopup="dialog"
        aria-expanded={anchor !== null}
        onClick={({ currentTarget }) => setAnchor(currentTarget)}
      >
        {words}
      </Button>
      {anchor && (
        <Popover title={title} anchor={anchor} align="start" large onClose={close}>
          {children(close)}
        </Popover>
      )}
    </>
  );
};

const ServerOrder = ({ design, onChange, servers }: DesignSetupProps) => (
  <ol className={styles['order']}>
    {servers.map(({ id, index, region, role }) => (
      <li key={id}>
        <b translate="no">{id}</b> {formatRegion(region)} <small>{role}</small>
        {[index - 1, index + 1].map((to) => (
          <IconButton
            key={to}
            variant="bare"
            label={`Move ${id} ${to < index ? 'earlier' : 'later'}`}
            disabled={servers[to] === undefined}
            onClick={() => onChange(reorderServer(design, index, to))}
          >
            {to < index ? <ArrowUp aria-hidden /> : <ArrowDown aria-hidden />}
          </IconButton>
        ))}
      </li>
    ))}
  </ol>
);

/**
 * The line of controls above the map. They choose the design's protocol, number of servers, modes, and either the first
 * leader's region or the order of the servers.
 */
export const DesignSetup = (props: DesignSetupProps) => {
  const { design, onChange, servers } = props;
  const [{ title }, roles] = [DESIGN_OPTIONS[design.protocol], rolesOf(design)];
  const option = (label: string, isChosen: boolean, next: LearnerDesign) => ({
    label,
    detail: isChosen ? '✓' : undefined,
    onSelect: () => isChosen || onChange(next),
  });
  const leader = design.leader ?? design.servers[0] ?? '';
  return (
    <FoldedLine>
      <PopoverSetting
        title="Choose a protocol"
        words={
          <>
            <span className="unseen">Protocol: </span>
            <b>{title}</b>
            <ChevronIcon />
          </>
        }
      >
        {(close) => (
          <div className={styles['protocols']}>
            {DESIGN_PROTOCOLS.map((id) => (
              <button
                key={id}
                type="button"
                aria-pressed={id === design.protocol}
                onClick={() => {
                  close();
                  onChange(changeProtocol(design, id));
                }}
              >
                <b>{DESIGN_OPTIONS[id].title}</b> <span>{DESIGN_OPTIONS[id].summary}</span>
              </button>
            ))}
          </div>
        )}
      </PopoverSetting>
      <MenuButton
        variant="bare"
        groups={() => [
          SIZES.map((size) =>
            option(`${size} servers`, size === servers.length, resizeDesign(design, size)),
          ),
        ]}
      >
        <b>{servers.length}</b> servers
      </MenuButton>
      {modesOfDesign(design).map(({ label, name, value, values }) => (
        <MenuButton
          key={name}
          variant="bare"
          groups={() => [
            values.map((each) =>
              option(`${label} ${each.label}`, each.value === value, {
                ...design,
                modes: { ...design.modes, [name]: each.value },
              }),
            ),
          ]}
        >
          {label} <b>{values.find((each) => each.value === value)?.label}</b>
        </MenuButton>
      ))}
      {roles === 'leader' && (
        <MenuButton
          variant="bare"
          tip="The region of the first leader. After a failure, the servers elect another"
          groups={() => [
            [...new Set(design.servers)].map((region) =>
              option(`Leader in ${formatRegion(region)}`, region === leader, {
                ...design,
                leader: region,
              }),
            ),
          ]}
        >
          Leader in <b>{formatRegion(leader)}</b>
        </MenuButton>
      )}
      {roles === 'order' && (
        <PopoverSetting
          title="Order of the servers"
          words={
            <>
              Order <b>{formatRegion(leader)} first</b>
            </>
          }
        >
          {() => <ServerOrder {...props} />}
        </PopoverSetting>
      )}
      {roles === 'ring' && (
        <PopoverSetting title="Order on the ring" words={<b>Ring order</b>}>
          {() => (
            <>
              <p>Each key is stored on N neighbours in this order. The first follows the last.</p>
              <ServerOrder {...props} />
            </>
          )}
        </PopoverSetting>
      )}
    </FoldedLine>
  );
};
