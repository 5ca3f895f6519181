{{- define "member.labels" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "member.container" -}}
image: {{ .Values.image | quote }}
imagePullPolicy: {{ .Values.imagePullPolicy }}
workingDir: /data
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}

{{- define "member.mounts" -}}
- { name: data, mountPath: /data }
- { name: tmp, mountPath: /tmp }
- { name: scripts, mountPath: /scripts, readOnly: true }
{{- end }}

{{/* The whole cores of these resources, or nothing. Without them, a process plans its threads for the whole host. */}}
{{- define "member.cores" -}}
{{- $resources := . | default dict -}}
{{- with ($resources.requests | default dict).cpu | default ($resources.limits | default dict).cpu -}}
{{- $cpu := toString . -}}
{{- divf (trimSuffix "m" $cpu) (hasSuffix "m" $cpu | ternary 1000 1) | ceil | int | max 1 | min 1024 -}}
{{- end -}}
{{- end }}

{{/* The lines for the section [rpc] of config.ini. */}}
{{- define "member.rpcSettings" -}}
jsonrpc_listen_ip={{ .Values.listenAddress }}
anonymous_methods={{ .Values.rpc.anonymousMethods | default "none" }}
{{- range $index, $proxy := .Values.rpc.trustedProxies }}
trusted_proxy.{{ $index }}={{ $proxy }}
{{- end }}
{{- range $key, $value := .Values.rpc.jwt }}
jwt_{{ snakecase $key }}={{ kindIs "float64" $value | ternary (int64 $value) $value }}
{{- end }}
{{- end }}
