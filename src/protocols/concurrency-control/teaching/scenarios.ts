import { fixedLatencies, type StoryWords } from '../../../kit/internal.ts';

/** The manager n1, with x on n2 and y on n3. A read or write takes 43 ms, and a commit 21 ms. */
export const storyWords: StoryWords = {
  settings: {
    textbook: {
      nodes: 3,
      ...fixedLatencies,
      clients: [{ prefers: 'n1' }, { prefers: 'n1' }],
      positions: {
        c1: [0.15, 0.1],
        c2: [0.85, 0.1],
        n1: [0.5, 0.35],
        n2: [0.2, 0.8],
        n3: [0.8, 0.8],
      },
    },
    // In a story without faults, a step that waits for a lock need not be repeated.
    'no-retries': { clientSettings: { timeoutMicros: 60_000_000 } },
  },
};

/** The stories, followed by counterexamples for the remaining rules. */
export const stories = `
# playground: Transactions under two-phase locking (opens 1 s, ends 1 h)
Two clients read, write and commit at random. Change the method in Setup, and watch the verdicts.
with nodes 3, seed 42, latency 4 ms to 12 ms, c1 prefers n1, c2 prefers n1, c1 at 0.15 0.1, c2 at 0.85 0.1, n1 at 0.5 0.35, n2 at 0.2 0.8, n3 at 0.8 0.8, c1 c2 read read write write commit commit on x y every 150 ms to 400 ms
expect safe

# first-visit: Two-phase locking in five minutes (ends 0.6 s)
An audit runs during a transfer between two servers, and locks make it wait for the right total.
with textbook, no-retries
0 ms "n2 stores the account x and n3 stores y, each with 100. Clients send the steps of their transactions to the transaction manager n1."
50 ms c1 write x=70
95 ms "T1 is moving 30 from x to y. It has taken a write lock on x and written 70, but has not committed."
highlight n2
question "T2 audits the accounts, and starts by reading x. What happens?" option 3
- "It reads the new value 70" -> "Not quite. That value is uncommitted, and T2 would then count only 170."
- "It reads the old value 100" -> "Not quite. That needs a second version of x, as in snapshot isolation."
- "It waits until T1 has ended" -> "Correct. Its read lock conflicts with T1’s write lock."
100 ms c2 read x
145 ms "T2 needs a read lock on x, so n2 makes it wait for T1."
highlight n2
150 ms c1 write y=130
195 ms "T1 has written y at n3 as well, and will not touch x again."
highlight n3
question "When does T1 release its lock on x?" option 2
- "Now, as it is done with x" -> "Not quite. T1 may still abort, and T2 would have read a value that never existed."
- "When it commits or aborts" -> "Correct. Holding every lock to the end is strict two-phase locking."
- "When T2’s wait times out" -> "Not quite. T1 keeps its locks however long others wait."
200 ms c1 commit
245 ms "T1 commits and releases its locks, so T2 now reads x=70."
highlight n2
250 ms c2 read y
300 ms c2 commit
345 ms "T2 counts 70 + 130 = 200. The serialization graph has only the edge from T1 to T2, so the run is equivalent to T1 followed by T2."
afterwards "Open “Read skew under read committed” to see an audit without read locks."
expect safe, outcome c2 1 is 70, outcome c2 2 is 130

# lost-update: A lost update (ends 0.5 s)
Without concurrency control, two deposits read the same balance and one of them disappears.
with textbook, no-retries, method none
50 ms c1 read x
100 ms c2 read x
145 ms "T1 wants to deposit 20 and T2 wants to deposit 30. Both have read x=100."
highlight n2
150 ms c1 write x=120
200 ms c1 commit
245 ms "T1 has committed, so x=120 is on n2. T2 still computes from the 100 that it read."
highlight n2
question "T2 now writes its result and commits. What is x then?" value n2 at 345 ms
- "120" is "x=120" -> "Not quite. Nothing stops T2 from overwriting that value."
- "130" is "x=130" -> "Correct. T2 overwrites T1’s deposit without having seen it."
- "150" is "x=150" -> "Not quite. That is the result of either serial order, but T2 read x too early."
250 ms c2 write x=130
300 ms c2 commit
345 ms "T1’s deposit is lost. T2 read x before T1’s write and wrote it afterwards, so the serialization graph has a cycle."
highlight n2
expect not serializability, not no-lost-updates, no-dirty-reads

# dirty-read: A dirty read (ends 0.4 s)
A transaction commits after reading a value that is later undone.
with textbook, no-retries, method none
50 ms c1 write x=500
95 ms "T1 has written x=500, but has not committed. There is no concurrency control."
highlight n2
100 ms c2 read x
150 ms c2 commit
195 ms "T2 has read the uncommitted 500 and committed. This is a dirty read."
200 ms c1 abort
245 ms "T1 aborts, so x is 100 again. T2 depends on a value that never existed, and it is too late to abort it: the schedule is not recoverable."
highlight n2
expect not no-dirty-reads, outcome c2 1 is 500

# read-skew: Read skew under read committed (ends 0.5 s)
An audit reads only committed values, and still gets the wrong total.
with textbook, no-retries, method read-committed
50 ms c1 read x
95 ms "T1 audits two accounts that add up to 200, and has read x=100. Under read committed it keeps no lock."
highlight n2
100 ms c2 write x=70
150 ms c2 write y=130
200 ms c2 commit
245 ms "T2 has moved 30 from x to y and committed."
question "T1 now reads y. What does it get?" outcome c1 2
- "100" -> "Not quite. That would need a snapshot from the time when T1 began."
- "130" -> "Correct. Each read returns the latest committed value."
250 ms c1 read y
300 ms c1 commit
345 ms "T1 counts 230, because it saw x before the transfer and y after it. This is read skew, also called inconsistent retrieval."
afterwards "Open “Reading from a snapshot” for the same steps under snapshot isolation."
expect no-dirty-reads, not no-read-skew, not serializability

# deadlock: A deadlock across two servers (ends 5 s)
Each server sees one transaction wait for another. Only their combined waits-for graph has a cycle.
with textbook, no-retries, timeout 2 s
without resolve-deadlocks would violate liveness
50 ms c1 write x=1
100 ms c2 write y=2
145 ms "T1 holds a write lock on x at n2, and T2 holds one on y at n3."
highlight n2, n3
150 ms c1 write y=1
195 ms "T1 asks for y, and waits for T2 at n3."
highlight n3
question "T2 will now ask for x. Which server can detect the deadlock?" option 3
- "n2, which stores x" -> "Not quite. n2 knows only that T2 waits for T1."
- "n3, which stores y" -> "Not quite. n3 knows only that T1 waits for T2."
- "n1, which hears both" -> "Correct. The cycle appears only when both servers’ waits are combined."
200 ms c2 write x=2
225 ms "T2 waits for T1 at n2. The transactions are deadlocked, although neither data server has a cycle of its own."
highlight n2, n3
270 ms "n1 has combined the two reports, found the cycle and aborted T2. That releases y, so T1’s write goes ahead."
highlight n1
300 ms c1 commit
345 ms "T1 commits. T2’s client must begin again."
expect safe, outcome c2 2 is fail, outcome c1 3 is ok

# wait-die: Wait-die (ends 0.5 s)
An older transaction may wait for a younger one, but a younger one aborts instead of waiting.
with textbook, no-retries, method wait-die
50 ms c1 write x=1
100 ms c2 write y=2
145 ms "T1 has locked x, and T2 has locked y. T1 began first, so it is the older transaction."
highlight n2, n3
question "T1 now asks for y. What happens under wait-die?" option 1
- "T1 waits for T2" -> "Correct. An older transaction may wait for a younger one."
- "T1 is aborted" -> "Not quite. Only a younger requester dies."
- "T2 is aborted" -> "Not quite. That is wound-wait. Wait-die never aborts the holder."
150 ms c1 write y=1
195 ms "At n3, the older T1 waits for the younger T2."
highlight n3
200 ms c2 write x=2
270 ms "T2 asked for x, which the older T1 holds, so T2 dies. Waits lead only from older to younger transactions, and cannot form a cycle."
highlight n2
300 ms c1 commit
345 ms "T1 commits. When T2 begins again it keeps its age, so it eventually becomes the oldest and cannot starve."
expect safe, outcome c2 2 is fail, outcome c1 3 is ok

# wound-wait: Wound-wait (ends 0.5 s)
An older transaction aborts a younger one that holds its lock, and a younger one waits.
with textbook, no-retries, method wound-wait
50 ms c1 write x=1
100 ms c2 write y=2
145 ms "T1 has locked x, and T2 has locked y. T1 began first, so it is the older transaction."
highlight n2, n3
question "T1 now asks for y. What happens under wound-wait?" option 3
- "T1 waits for T2" -> "Not quite. That is wait-die. Here only a younger transaction waits for the holder to finish."
- "T1 is aborted" -> "Not quite. Neither scheme aborts the older transaction."
- "T2 is aborted" -> "Correct. The older transaction wounds the younger holder."
150 ms c1 write y=1
220 ms "T1 has wounded T2 and taken its lock at n3, although there was no deadlock yet. Prevention needs no global graph, but aborts more often."
highlight n3
250 ms c1 commit
295 ms "T1 commits. T2’s client will learn of the abort at its next step."
expect safe, outcome c1 3 is ok

# timestamp-ordering: Timestamp ordering (ends 0.5 s)
Conflicting steps must run in the order of their transactions’ timestamps, so a late write is rejected.
with textbook, no-retries, method timestamp-ordering
without reject-late-steps would violate serializability
50 ms c1 read x
100 ms c2 read x
145 ms "T1 has timestamp 1 and T2 has timestamp 2. Both have read x, so its read timestamp is 2. Reads take no locks."
highlight n2
question "T1 now writes x. What happens?" option 2
- "It succeeds, because T1 is older" -> "Not quite. T2 comes after T1, so it should have read this write."
- "It fails, because T2 has read x" -> "Correct. The write comes too late for T1’s place in the order."
- "It waits, because T2 is running" -> "Not quite. Waiting cannot change what T2 has already read."
150 ms c1 write x=120
199 ms "n2 rejects the write, because T1’s timestamp is below the read timestamp of x. T1 is aborted."
highlight n2
200 ms c1 commit
250 ms c2 write x=130
300 ms c2 commit
345 ms "T2 writes x and commits. T1 must begin again with a new, higher timestamp."
expect safe, outcome c1 2 is fail, outcome c2 3 is ok

# optimistic: Optimistic validation (ends 0.5 s)
Transactions run without locks, and are checked for conflicts when they commit.
with textbook, no-retries, method optimistic
without validate would violate serializability
50 ms c1 read x
100 ms c2 read x
150 ms c1 write x=120
200 ms c2 write x=130
245 ms "T1 and T2 have both read x=100. Nothing waits, and their writes stay invisible until they commit."
highlight n2
question "T2 asks to commit first, and then T1. Which of them commits?" option 2
- "Only T1" -> "Not quite. Validation favours the first to commit, not the first to begin."
- "Only T2" -> "Correct. Nothing has committed since T2 began, whereas T1 has read a value that T2 replaces."
- "Neither" -> "Not quite. Backward validation ignores transactions that are still running."
250 ms c2 commit
295 ms "T2 passes validation, because no transaction has committed since it began."
highlight n1
300 ms c1 commit
345 ms "T1 fails validation, because its read set contains x, which T2 has written in the meantime. No update is lost, but T1’s work is wasted."
highlight n1
expect safe, outcome c1 3 is fail, outcome c2 3 is ok

# snapshot: Reading from a snapshot (ends 0.5 s)
Under snapshot isolation an audit gets the right total, and the transfer does not wait for it.
with textbook, no-retries, method snapshot-isolation
without snapshot would violate no-read-skew
50 ms c1 read x
95 ms "T1 audits two accounts that add up to 200, and has read x=100. Its snapshot has timestamp 1."
highlight n2
100 ms c2 write x=70
150 ms c2 write y=130
200 ms c2 commit
245 ms "T2 has moved 30 from x to y and committed at timestamp 3. Each key now has two versions."
question "T1 now reads y. What does it get?" outcome c1 2
- "100" -> "Correct. T1 reads the versions that were committed when it began."
- "130" -> "Not quite. That version was committed after T1’s snapshot."
250 ms c1 read y
300 ms c1 commit
345 ms "T1 counts 200, as if it had run entirely before T2. Neither transaction had to wait."
expect safe

# first-committer-wins: First committer wins (ends 0.5 s)
Snapshot isolation prevents a lost update by aborting the second of two concurrent writers.
with textbook, no-retries, method snapshot-isolation
without first-writer-wins would violate no-lost-updates
50 ms c1 read x
100 ms c2 read x
150 ms c1 write x=120
200 ms c2 write x=130
245 ms "T1 and T2 have both read x=100 from their snapshots, and each has buffered a deposit."
highlight n2
250 ms c1 commit
295 ms "T1 commits first."
highlight n1
question "What happens to T2’s commit?" outcome c2 3
- "It succeeds" is ok -> "Not quite. T2 would overwrite a deposit that its snapshot does not contain."
- "It fails" is fail -> "Correct. A concurrent transaction has committed a write of the same key."
300 ms c2 commit
345 ms "T2 is aborted, so T1’s deposit survives. PostgreSQL uses a variant, first updater wins, in which T2’s write would have waited for T1 and then failed."
expect safe

# write-skew: Write skew under snapshot isolation (ends 0.5 s)
Two transactions check the same condition and write different keys, so snapshot isolation lets both commit.
with textbook, no-retries, method snapshot-isolation
50 ms c1 scan x..y
100 ms c2 scan x..y
145 ms "The sum of x and y must not become negative. T1 and T2 each see 200, which covers a withdrawal of 150."
150 ms c1 write x=-50
200 ms c2 write y=-50
245 ms "T1 has taken 150 from x, and T2 has taken 150 from y."
highlight n2, n3
question "T1 commits first. What happens to T2’s commit?" outcome c2 3
- "It succeeds" is ok -> "Correct. First committer wins compares only the keys that they wrote."
- "It fails" is fail -> "Not quite. T2 read x, but snapshot isolation does not check reads."
250 ms c1 commit
300 ms c2 commit
345 ms "Both commit, and the sum is −100. Each missed the other’s write, so the cycle has two read-write edges. This is write skew: snapshot isolation is not serializable."
expect not serializability, no-lost-updates, no-read-skew, no-dirty-reads

# phantom: A phantom (ends 0.5 s)
Locks on the existing keys do not stop an insert into a range that has been read.
with textbook, no-retries
without lock-ranges violates serializability
50 ms c1 scan x..z
95 ms "T1 reads the range from x to z and finds two keys. Range locks are switched off, so it locks only x and y."
highlight n2, n3
question "T2 now inserts z. What happens?" option 1
- "It succeeds at once" -> "Correct. z did not exist, so T1 has no lock on it."
- "It waits for T1" -> "Not quite. That needs a lock on the range itself."
100 ms c2 write z=5
150 ms c2 commit
195 ms "T2 has inserted z and committed."
highlight n2
200 ms c1 scan x..z
250 ms c1 commit
295 ms "T1 repeats its read and finds a third key, a phantom. A lock on the whole range would have made T2 wait."

# Read locks are released early (ends 0.5 s)
with textbook, no-retries
without hold-read-locks would violate serializability
50 ms c1 read x
100 ms c2 write x=70, c2 write y=130, c2 commit
250 ms c1 read y, c1 commit "T1 has released its read lock on x, so a whole transfer fits between its two reads."

# Write locks are released early (ends 0.4 s)
with textbook, no-retries
without hold-write-locks would violate no-dirty-reads
50 ms c1 write x=500
100 ms c2 read x "T1 has released its write lock, so T2 reads a value that T1 will undo."
150 ms c1 abort
`;
