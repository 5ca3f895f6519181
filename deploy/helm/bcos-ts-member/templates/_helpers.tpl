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
{{- if .Values.rpc.openChannel }}
channel_listen_ip={{ .Values.listenAddress }}
{{- end }}
{{- range $index, $proxy := .Values.rpc.trustedProxies }}
trusted_proxy.{{ $index }}={{ $proxy }}
{{- end }}
{{- range $key, $value := .Values.rpc.jwt }}
jwt_{{ snakecase $key }}={{ kindIs "float64" $value | ternary (int64 $value) $value }}
{{- end }}
{{- end }}

{{/* The options of the web console, one on each line. */}}
{{- define "member.webOptions" -}}
--host={{ .Values.listenAddress }}
--port={{ .Values.ports.web }}
--plain-http
{{- range .Values.web.hosts }}
--allow-host={{ . }}
{{- end }}
{{- range .Values.web.trustedProxies }}
--trusted-proxy={{ . }}
{{- end }}
{{- end }}

{{/* A quantity of Kubernetes as a plain number. */}}
{{- define "member.number" -}}
{{- $units := dict "" 1 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 -}}
{{- $unit := regexFind "[A-Za-z]*$" (toString .) -}}
{{- mulf (trimSuffix $unit (toString .)) (get $units $unit) -}}
{{- end }}

{{/* The web console shares the container, so each amount of memory and cores grows by its part. */}}
{{- define "member.resourcesWithWeb" -}}
{{- $all := deepCopy (.Values.resources | default dict) -}}
{{- $web := .Values.web.resources | default dict -}}
{{- range $kind, $own := pick $all "requests" "limits" -}}
{{- range $name, $amount := pick ($own | default dict) "cpu" "memory" -}}
{{- $part := get (get $web $kind | default dict) $name | default (get ($web.requests | default dict) $name) | default 0 -}}
{{- if and (eq $kind "limits") (not (get ($web.limits | default dict) $name)) -}}
{{- $part = maxf (include "member.number" $part) (eq $name "cpu" | ternary 1 1073741824) -}}
{{- end -}}
{{- $sum := addf (include "member.number" $amount) (include "member.number" $part) -}}
{{- $_ := set $own $name (eq $name "cpu" | ternary (printf "%.0fm" (mulf $sum 1000)) (printf "%.0fMi" (divf $sum 1048576))) -}}
{{- end -}}
{{- end -}}
{{- toJson $all -}}
{{- end }}
