package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.core.text.Reason;

/** Why a task has its status. The messages and fields of each are in {@code reasons.properties}. */
public enum TaskCode implements Reason.Code {
  // The task has ended or will not run.
  TASK_SAME_ID,
  TASK_OF_STRANGER,
  TASK_EXPIRED,
  TASK_CANCELLED,
  TASK_CANCELLING,
  TASK_GIVEN_UP,
  TASK_DONE,
  TASK_ARRIVED,
  TASK_REHEARSED,
  TASK_HELPED,
  TASK_HELPED_BRIEFLY,
  TASK_RAN_TWICE,
  // The task is waiting.
  TASK_RETRIES,
  AFTER_UNKNOWN,
  AFTER_UNFINISHED,
  AFTER_CANCELLED,
  AFTER_FAILED,
  AFTER_EXPIRED,
  TASK_NEEDS_APPROVAL,
  TASK_HELD_BACK,
  TASK_QUEUED,
  TASK_NEXT,
  TASK_UNCLAIMED,
  TARGET_REFUSES,
  TARGET_REMOVED,
  TARGET_NO_MEMBER,
  TARGET_NO_LINK,
  TARGET_UNSEEN,
  TARGET_ABSENT,
  TARGET_CLOCK,
  TARGET_PAUSED,
  TARGET_SWARM_PAUSED,
  TARGET_OFF,
  TARGET_ASKS,
  TARGET_NOT_STARTED,
  // A node has claimed the task or is running it.
  TASK_CLAIMED,
  TASK_RUNNING,
  HOLDER_ABSENT,
  LEASE_LOST,
  LEASE_OWN,
  LEASE_EXCLUSIVE,
  LEASE_OF_PEER
}
