/** The Markdown reference for Python labs in which the student writes a whole server. */
export const PYTHON_SERVER_REFERENCE = `### A server

| You define | Purpose |
| --- | --- |
| \`State\` | A dataclass of the server's variables, each with a type and a first value. Use \`field(default_factory=list)\` for a list, set or dict |
| \`DURABLE\` | The fields that survive a crash. They reach the disk before the step's messages leave |
| \`ROLES\` | Optional: the server's roles. It starts and restarts in the first |
| \`start(node)\` | Runs on every start and restart. Timers do not survive a crash |
| \`on_request(node, request, operation)\` | Handles a client's request. \`request\` has \`client\` and \`sequence\`, and \`operation\` is a dict |
| \`on_TYPE(node, sender, message)\` | Handles a message, which is a dict: \`on_ping\` gets \`{"type": "ping"}\` |
| \`on_NAME(node)\` | Handles the timer of that name |

An event without a handler is ignored. Handlers run in every role, so test \`node.role\` where it matters.

| On \`node\` | Purpose |
| --- | --- |
| \`state\`, \`id\`, \`peers\` | The variables, this server and the other servers |
| \`send(to, message)\`, \`send_all(ids, message)\`, \`broadcast(message)\` | Send to one server, to several, or to all the others |
| \`reply(request, outcome)\` | Answer a client with \`done\`, \`found(value)\` or \`failed(reason)\` |
| \`redirect(request, ids)\` | Tell the client to try one of these servers, or any other if the list is empty |
| \`set_timer(name, 100)\`, \`cancel_timer(name)\` | A timer fires once, after that many milliseconds. \`set_timer(name, 150, 300)\` has a random delay |
| \`role\`, \`become(role)\` | The current role, and a change to another, which takes effect at once |
| \`now\`, \`random()\`, \`pick(items)\` | The local clock in milliseconds, a seeded integer below \`2**32\`, and a seeded choice. In \`start\` every server draws the same values, so give a timer a range there |

Import \`done\`, \`found\`, \`failed\`, \`majority_of\` and \`operation_id_of\` from \`quorate\`. The module \`random\` is seeded for each step.

The message types \`request\` and \`reply\` are reserved for clients. State and messages can hold lists, tuples, sets, dicts, the \`collections\` types, enums and objects of your own classes. They are copied between events, so two fields never share a list, set, dict or dataclass. Global variables must not change.

The output of \`print\` and \`logging\` is shown with a failing run. The stage writes names as JSON does: \`current_term\` is \`currentTerm\` there. The keys of a message keep their spelling.`;

/** The Markdown reference for Python labs in which the student writes functions. */
export const PYTHON_FUNCTIONS_REFERENCE =
  'If the starter has dataclasses, keep them as they are, because arguments arrive in them. `print` is shown with a failing run.';
