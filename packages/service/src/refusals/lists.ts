/** The refusals about the file of a payment list, its rows and its batch. */
export const LIST_REFUSALS = {
  emptyBatchName: ['SERVICE_INVALID_REQUEST', 'batch: the name is empty'],
} as const
