import {
  type ComponentType,
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { useStore } from 'zustand';
import { shortTimeoutsOf } from '../../../scenario/timeout-notices.ts';
import { secondClusterOf } from '../../../session/branches/branches.ts';
import { openSetup } from '../../../session/page/column.ts';
import {
  pageLayoutActions,
  type SetupSection,
  usePageLayout,
} from '../../../session/page/layout.ts';
import {
  canReset,
  listResetChanges,
  resetSetupOfPairedCluster,
} from '../../../session/setup/reset.ts';
import { listSetupSections } from '../../../session/setup/sections.ts';
import { pageSession, useContextSession, useSession } from '../../../session/store.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { IconButton } from '../../../ui/IconButton.tsx';
import { CrossIcon } from '../../../ui/icons.tsx';
import { TabList, tabId } from '../../../ui/TabList.tsx';
import { RuleList } from '../../run/rules/RuleList.tsx';
import { ScaleTimeoutsButton } from '../../run/setup/ScaleTimeoutsButton.tsx';
import { ClusterSection } from './ClusterSection.tsx';
import { NetworkSection } from './NetworkSection.tsx';
import { ProtocolSection } from './ProtocolSection.tsx';
import { RegionsSection } from './RegionsSection.tsx';
import styles from './SetupEditorPanel.module.css';
import { type SetupEditor, useSetupEditor } from './use-setup-editor.ts';

const SECTIONS: Readonly<
  Record<SetupSection, { readonly label: string; readonly Section: ComponentType<SetupEditor> }>
> = {
  cluster: { label: 'Cluster', Section: ClusterSection },
  regions: { label: 'Regions', Section: RegionsSection },
  network: { label: 'Network', Section: NetworkSection },
  protocol: { label: 'Protocol', Section: ProtocolSection },
  rules: { label: 'Rules', Section: RuleList },
};

export interface SetupEditorPanelProps {
  /** The cluster's name in a pair. */
  readonly name?: string | undefined;
  /**
   * Extra controls for Setup's header. A layout passes the controls that Setup hides while it is open, such as Undo.
   */
  readonly children?: ReactNode;
  /** True to show Setup as a sheet, on a page that has no side column. */
  readonly isSheet?: boolean;
}

const Warning = ({ onChoose, problem, protocol, scenario }: SetupEditor) => {
  const text = problem ?? shortTimeoutsOf(protocol, scenario)[0]?.fact;
  return (
    text && (
      <div className={styles['foot']}>
        <p
          className={styles[problem ? 'wrong' : 'warning']}
          role="alert"
          data-refusal={problem ? true : undefined}
        >
          {text}
        </p>
        {!problem && <ScaleTimeoutsButton onScale={onChoose} />}
      </div>
    )
  );
};

/**
 * When Setup closes, for any reason, shows a page notice for each edit that it had rejected. Otherwise the edit and its
 * error message would vanish unnoticed.
 */
const useRefusalNotice = (
  panel: RefObject<HTMLElement | null>,
  protocol: Run['protocol'],
): void => {
  const session = useContextSession();
  useLayoutEffect(() => {
    const element = panel.current;
    return () => {
      const reasons = [...(element?.querySelectorAll('[data-refusal]') ?? [])];
      if (reasons.length === 0 || session.store.getState().run?.protocol !== protocol) return;
      const notices = reasons.map(({ textContent }) => `A change was not applied. ${textContent}`);
      pageSession.store.setState({ notices });
    };
  }, [session, panel, protocol]);
};

const SetupOfRun = ({
  children,
  isSheet,
  name,
  run,
}: SetupEditorPanelProps & { readonly run: Run }) => {
  const session = useContextSession();
  const editor = useSetupEditor(run);
  const { flush, onChoose, problem, protocol, scenario } = editor;
  const secondCluster = useStore(pageSession.store, ({ tree }) => secondClusterOf(tree));
  const base =
    secondCluster &&
    resetSetupOfPairedCluster(
      pageSession.playback.theRun().protocol,
      secondCluster,
      session !== pageSession,
    );
  const sections = listSetupSections(protocol);
  const active = usePageLayout(({ setupSection }) =>
    sections.includes(setupSection) ? setupSection : 'cluster',
  );
  const { Section } = SECTIONS[active];
  const panel = useRef<HTMLElement>(null);
  useRefusalNotice(panel, protocol);
  const [opener] = useState(document.activeElement);
  useEffect(() => panel.current?.focus(), []);
  const close = (): void => {
    if (!flush()) return;
    session.dismissError();
    pageLayoutActions.closeSetup();
    if (opener instanceof HTMLElement) opener.focus();
    // On a phone, Setup replaces the setup line that opened it, so `opener` no longer exists. Focus the new line once
    // it has rendered.
    if (document.activeElement !== opener)
      requestAnimationFrame(() =>
        document.querySelector<HTMLElement>('[data-setup-line]')?.focus(),
      );
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    // React also bubbles key events from the portal of an open list or dialog. Ignore those, because their Escape
    // should close only that list or dialog.
    const isInside = event.target instanceof Node && event.currentTarget.contains(event.target);
    if (event.key !== 'Escape' || event.defaultPrevented || !isInside) return;
    event.preventDefault();
    close();
  };
  return (
    <section
      ref={panel}
      className={styles['panel']}
      data-sheet={isSheet}
      aria-labelledby="setup-title"
      tabIndex={-1}
      onKeyDown={onKeyDown}
      onBlur={flush}
    >
      <div className={styles['header']}>
        <h2 id="setup-title">{name ? `Setup of ${name}` : 'Setup'}</h2>
        {children}
        <Button
          variant="link"
          tip="Restore every setting, rule and formula. Your actions stay"
          disabled={!problem && !canReset(protocol, scenario, base)}
          onClick={() => onChoose(...listResetChanges(protocol, scenario, base))}
        >
          Reset all
        </Button>
        <IconButton label="Close Setup" variant="bare" onClick={close}>
          <CrossIcon />
        </IconButton>
        <TabList
          label="Sections of Setup"
          tabs={sections.map((id) => ({ id, label: SECTIONS[id].label }))}
          active={active}
          panelId="setup"
          onChange={(section) => openSetup(section, session)}
        />
      </div>
      <div
        key={active}
        id="setup"
        role="tabpanel"
        aria-labelledby={tabId('setup', active)}
        className={styles['form']}
      >
        <Section {...editor} />
      </div>
      <Warning {...editor} />
    </section>
  );
};

/** The Setup panel, with every setting and rule. Each valid change is applied to the open run at once. */
export const SetupEditorPanel = (props: SetupEditorPanelProps) => {
  const run = useSession((state) => state.run);
  return run && <SetupOfRun key={run.protocol.id} {...props} run={run} />;
};
