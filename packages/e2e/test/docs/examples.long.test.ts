import { describeExamples } from './examples.ts'

describeExamples({ isSlow: true })
