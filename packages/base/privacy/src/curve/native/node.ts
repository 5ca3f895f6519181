export { nativePoints, x64PointSums } from '@bcos-ts/crypto/internal/native-points'
