{{- $ports := .Values.ports -}}
# For applications: only while the node answers.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "member.labels" . | nindent 4 }}
spec:
  selector: {{- include "member.labels" . | nindent 4 }}
  ports:
    - { name: rpc, port: {{ $ports.rpc }} }
    - { name: channel, port: {{ $ports.channel }} }
---
# For other members. A candidate needs them before it is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-peers
  labels: {{- include "member.labels" . | nindent 4 }}
  annotations: {{ toJson .Values.peerService.annotations }}
spec:
  type: {{ .Values.peerService.type }}
  publishNotReadyAddresses: true
  selector: {{- include "member.labels" . | nindent 4 }}
  ports:
    - { name: p2p, port: {{ $ports.p2p }} }
    - { name: reception, port: {{ $ports.reception }} }
---
# For operators, who need the node most when it is not ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-pod
  labels: {{- include "member.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "member.labels" . | nindent 4 }}
  ports:
    - { name: metrics, port: {{ $ports.rpc }} }
    {{- if or .Values.web.passwordSecret .Values.web.oidcSecret }}
    - { name: web, port: {{ $ports.web }} }
    {{- end }}
