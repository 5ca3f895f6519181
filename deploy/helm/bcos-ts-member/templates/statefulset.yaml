{{- $member := .Values.member -}}
{{- $ports := .Values.ports -}}
{{- $web := .Values.web -}}
{{- if eq (empty $member.name) (empty $member.invitationSecret) -}}
{{- fail "set either member.name, to create an alliance, or member.invitationSecret, to join one" -}}
{{- end -}}
{{- $recover := .Values.recover | default dict -}}
{{- if and (empty $recover.secret) (ne (empty $recover.keySecret) (empty $recover.from)) -}}
{{- fail "set both recover.keySecret, the Secret with the root key, and recover.from, the address of another member" -}}
{{- end -}}
{{- $maker := ternary "member" "recover" (empty $recover.keySecret) -}}
{{- $options := (get .Values $maker).options | default list | join " " -}}
{{- $isNew := and .Release.IsInstall (empty $recover.secret) -}}
{{- if and $isNew (not (contains "--backup-to" $options)) (not (contains "--without-backups" $options)) -}}
{{- fail (printf "without backups, the keys of a member are lost with its volume: put --backup-to=DIR or --without-backups into %s.options" $maker) -}}
{{- end -}}
{{- if and $isNew (contains "--backup-to" $options) (empty $member.passphraseSecret) (not (contains "--passphrase-" $options)) -}}
{{- fail "backups need a passphrase that outlives the volume: put it into a Secret as the key passphrase, and set member.passphraseSecret" -}}
{{- end -}}
{{- $hasSecrets := or $member.invitationSecret $member.passphraseSecret $web.passwordSecret -}}
{{- $hasWeb := or $web.passwordSecret $web.oidcSecret -}}
{{- $hasCores := false -}}
{{- range .Values.env }}{{ if eq .name "BCOS_TS_CORES" }}{{ $hasCores = true }}{{ end }}{{ end -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "member.labels" . | nindent 4 }}
spec:
  # A second pod would be another organisation.
  replicas: 1
  serviceName: {{ .Release.Name }}-pod
  # Otherwise an upgrade waits for the pod to be ready, also one that repairs it.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "member.labels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "member.labels" . | nindent 8 }}
      annotations:
        checksum/scripts: {{ (.Files.Glob "scripts/*").AsConfig | sha256sum | quote }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      affinity: {{ toJson .Values.affinity }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        # Otherwise every start lets the group read the keys.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: member
          {{- include "member.container" . | nindent 10 }}
          command:
            - sh
            - /scripts/member.sh
            - {{ print "--host=" ($member.host | default (printf "%s-peers.%s.svc" .Release.Name .Release.Namespace)) | quote }}
            - --ports={{ $ports.p2p }},{{ $ports.channel }},{{ $ports.rpc }},{{ $ports.reception }}
            {{- range $member.options }}
            - {{ quote . }}
            {{- end }}
          env:
            - { name: MEMBER_NAME, value: {{ quote $member.name }} }
            - { name: INVITATION_FILE, value: /secrets/invitation }
            - { name: PASSPHRASE_FILE, value: "{{ if $member.passphraseSecret }}/secrets/passphrase{{ end }}" }
            - { name: POD_NAME, value: {{ printf "%s-0" .Release.Name | quote }} }
            - { name: MAINTENANCE, value: {{ .Values.maintenance | default false | quote }} }
            - { name: RECOVER_FOLDER, value: /secrets-recover }
            - { name: RECOVER_WITH, value: "{{ if $recover.secret }}file{{ else if $recover.keySecret }}key{{ end }}" }
            - { name: RECOVER_OPTIONS, value: {{ $recover.options | default list | join " " | quote }} }
            - { name: RECOVER_FROM, value: {{ $recover.from | default "" | quote }} }
            - { name: RECOVER_NODE_KEY, value: {{ $recover.nodeKey | default "" | quote }} }
            - { name: WEB_OPTIONS, value: {{ if $hasWeb }}{{ include "member.webOptions" . | quote }}{{ else }}""{{ end }} }
            - { name: PASSWORD_FILE, value: "{{ if $web.passwordSecret }}/secrets/password{{ end }}" }
            - { name: OIDC_FILE, value: "{{ if $web.oidcSecret }}/secrets-oidc/oidc.json{{ end }}" }
            - { name: RPC_PORT, value: {{ quote $ports.rpc }} }
            - { name: RPC_SETTINGS, value: {{ include "member.rpcSettings" . | quote }} }
            {{- if .Values.rpc.tlsSecret }}
            - { name: TLS_FOLDER, value: /secrets-tls }
            {{- end }}
            {{- if $hasWeb }}
            - { name: HOME, value: /data }
            {{- end }}
            # It keeps the record of a wrong PIN, so that a new pod does not lock the token.
            - { name: XDG_STATE_HOME, value: /data/state }
            {{- with and (not $hasCores) (include "member.cores" .Values.resources) }}
            - { name: BCOS_TS_CORES, value: {{ quote . }} }
            {{- end }}
            {{- with .Values.env }}{{ toYaml . | nindent 12 }}{{ end }}
          ports:
            {{- range list "p2p" "channel" "rpc" "reception" }}
            - { name: {{ . }}, containerPort: {{ get $ports . }} }
            {{- end }}
            {{- if $hasWeb }}
            - { name: web, containerPort: {{ $ports.web }} }
            {{- end }}
          # A minute, because the agent restarts the node when its key is replaced.
          livenessProbe:
            exec: { command: [sh, /scripts/alive.sh, {{ quote $ports.rpc }}] }
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          # There is no second pod, so a stopped group must not take reads and other groups with it.
          readinessProbe:
            exec: { command: [sh, /scripts/ready.sh, {{ quote $ports.rpc }}] }
            periodSeconds: 10
            timeoutSeconds: 10
          resources: {{ if $hasWeb }}{{ include "member.resourcesWithWeb" . }}{{ else }}{{ toJson .Values.resources }}{{ end }}
          volumeMounts:
            {{- include "member.mounts" . | nindent 12 }}
            {{- if $hasSecrets }}
            - { name: member-secrets, mountPath: /secrets, readOnly: true }
            {{- end }}
            {{- if $web.oidcSecret }}
            - { name: oidc, mountPath: /secrets-oidc, readOnly: true }
            {{- end }}
            {{- if or $recover.secret $recover.keySecret }}
            - { name: recover-key, mountPath: /secrets-recover, readOnly: true }
            {{- end }}
            {{- if .Values.rpc.tlsSecret }}
            - { name: rpc-tls, mountPath: /secrets-tls, readOnly: true }
            {{- end }}
            {{- with .Values.volumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: scripts, configMap: { name: {{ .Release.Name }}-scripts } }
        {{- if $hasSecrets }}
        - name: member-secrets
          projected:
            sources:
              {{- with $member.invitationSecret }}
              # It can be deleted after the admission.
              - secret: { name: {{ quote . }}, optional: true, items: [{ key: invitation, path: invitation }] }
              {{- end }}
              {{- with $member.passphraseSecret }}
              # It can be deleted once the member has its recovery file.
              - secret: { name: {{ quote . }}, optional: true, items: [{ key: passphrase, path: passphrase }] }
              {{- end }}
              {{- with $web.passwordSecret }}
              - secret: { name: {{ quote . }}, items: [{ key: password, path: password }] }
              {{- end }}
        {{- end }}
        {{- with $recover.secret | default $recover.keySecret }}
        # It can be deleted after the recovery.
        - { name: recover-key, secret: { secretName: {{ quote . }}, optional: true } }
        {{- end }}
        {{- with .Values.rpc.tlsSecret }}
        - { name: rpc-tls, secret: { secretName: {{ quote . }} } }
        {{- end }}
        {{- with $web.oidcSecret }}
        - { name: oidc, secret: { secretName: {{ quote . }} } }
        {{- end }}
        {{- with .Values.volumes }}{{ toYaml . | nindent 8 }}{{ end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: { storage: {{ quote .Values.storage.size }} }
