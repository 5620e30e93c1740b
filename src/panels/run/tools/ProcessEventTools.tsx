import { selectedEndpointsOf } from '../../../session/actions/commands.ts';
import { nextLocalEvent, possibleSendsOfProcess } from '../../../session/actions/process-events.ts';
import { requestCommands } from '../../../session/commands/requests.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import type { Run } from '../../../sim/run/run.ts';
import { ToolbarButton } from './ToolbarButton.tsx';
import { ToolIcon } from './tool-icons.tsx';

const NOBODY = 'No process is running';

/**
 * The Send and Local event buttons, for protocols whose processes act on their own, without clients. Send uses a
 * default receiver, and a process's own menu lists the others.
 */
export const ProcessEventTools = ({ run }: { readonly run: Run }) => {
  const session = useContextSession();
  useSession((state) => state.selection);
  const { server } = selectedEndpointsOf(run, session);
  const [send] = possibleSendsOfProcess(run, server);
  const local = nextLocalEvent(run, server);
  return (
    <>
      <ToolbarButton
        shortcut={requestCommands.write}
        tip={
          send
            ? `Send a message from ${send.node} to ${send.receivers}. Click a process to choose others`
            : NOBODY
        }
        disabled={!send}
        onClick={() => send && session.intervene(send)}
      >
        <ToolIcon name="send" />
        Send
      </ToolbarButton>
      <ToolbarButton
        tip={local ? `Perform an event at ${local.node} that sends nothing` : NOBODY}
        disabled={!local}
        onClick={() => local && session.intervene(local)}
      >
        <ToolIcon name="event" />
        Local event
      </ToolbarButton>
    </>
  );
};
