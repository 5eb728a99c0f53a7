; The installer of the console and sbctl, for the current user. pack.py defines VERSION, NUMBERS, ICON, OUTPUT and FILES. The file
; FILES has the macros addFiles and removeFiles.
;
;   /S               asks nothing
;   /AUTOSTART=1|0   whether the console starts with Windows. Without it, an upgrade keeps the choice
;   /D=FOLDER        installs there. It comes last, without quotes
Target amd64-unicode
ManifestDPIAware true
RequestExecutionLevel user
SetCompressor /SOLID lzma
AllowSkipFiles off

!include FileFunc.nsh
!include LogicLib.nsh
!include MUI2.nsh
!include Sections.nsh
!include WinVer.nsh
!include "${FILES}"

!define PRODUCT "Secret Broker"
!define CONSOLE "$INSTDIR\sb-console.exe"
!define UNINSTALL_KEY "Software\Microsoft\Windows\CurrentVersion\Uninstall\SecretBrokerConsole"
!define RUN_KEY "Software\Microsoft\Windows\CurrentVersion\Run"
!define LINK_KEY "Software\Classes\sbroker"

Name "${PRODUCT}"
OutFile "${OUTPUT}"
BrandingText "${PRODUCT} ${VERSION}"
InstallDir "$LOCALAPPDATA\Programs\${PRODUCT}"
InstallDirRegKey HKCU "${UNINSTALL_KEY}" InstallLocation

VIProductVersion "${NUMBERS}"
VIAddVersionKey ProductName "${PRODUCT}"
VIAddVersionKey ProductVersion "${VERSION}"
VIAddVersionKey FileDescription "Installer of ${PRODUCT}"
VIAddVersionKey FileVersion "${VERSION}"
VIAddVersionKey LegalCopyright "See licenses\README.txt"

!define MUI_ICON "${ICON}"
!define MUI_UNICON "${ICON}"
!define MUI_COMPONENTSPAGE_NODESC
!define MUI_PAGE_HEADER_TEXT "Install ${PRODUCT}"
!define MUI_PAGE_HEADER_SUBTEXT "The desktop console, and sbctl for the command line"
!define MUI_COMPONENTSPAGE_TEXT_TOP "Setup installs for your account only and does not need administrator rights. If the console is running, it will be closed."
!define MUI_COMPONENTSPAGE_TEXT_COMPLIST " "
!insertmacro MUI_PAGE_COMPONENTS
!insertmacro MUI_PAGE_INSTFILES
!define MUI_FINISHPAGE_TITLE "${PRODUCT} is installed"
!define MUI_FINISHPAGE_TEXT "You can find it in the Start menu. The first time you open it, it will ask for your server address."
!define MUI_FINISHPAGE_RUN "${CONSOLE}"
!define MUI_FINISHPAGE_RUN_TEXT "&Start ${PRODUCT}"
!insertmacro MUI_PAGE_FINISH
!define MUI_UNCONFIRMPAGE_TEXT_TOP "The programs will be removed from this folder. Your settings and saved sign-ins will be kept."
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English

Var isUsed
Var wasRunning

; Sets isUsed to 1 or 0. Windows lets nobody write a program or a library that is in use.
!macro checkUse file
    StrCpy $isUsed 0
    ${If} ${FileExists} "$INSTDIR\${file}"
        ClearErrors
        FileOpen $0 "$INSTDIR\${file}" a
        ${If} ${Errors}
            StrCpy $isUsed 1
        ${EndIf}
        FileClose $0
    ${EndIf}
!macroend

; The same, but waits up to 15 seconds for the use to end.
!macro awaitFree file
    ${For} $1 1 60
        !insertmacro checkUse ${file}
        ${If} $isUsed == 0
            ${ExitFor}
        ${EndIf}
        Sleep 250
    ${Next}
!macroend

; Asks the console to quit, which clears the clipboard and can save a draft. Ends with the exit code 2 if a program goes on running.
!macro freeFiles
    ${Do}
        ; Nobody can ask sbctl to quit, so the console stays while it runs.
        !insertmacro awaitFree sbctl.exe
        ${If} $isUsed == 0
            !insertmacro checkUse sb-console.exe
            ${If} $isUsed == 1
                StrCpy $wasRunning 1
                DetailPrint "Waiting for the console to quit"
                ExecWait '"${CONSOLE}" --quit' $0
            ${EndIf}
            !insertmacro awaitFree Qt6Core.dll
        ${EndIf}
        ${If} $isUsed == 0
            ${ExitDo}
        ${EndIf}
        ${IfNot} ${Cmd} `MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION "The console or sbctl is still running. Quit it, then try again." /SD IDCANCEL IDRETRY`
            ; It starts again, or comes to the front with its question.
            ${If} $wasRunning == 1
                Exec '"${CONSOLE}"'
            ${EndIf}
            SetErrorLevel 2
            Quit
        ${EndIf}
    ${Loop}
!macroend

Section "Console and sbctl"
    SectionIn RO
    !insertmacro freeFiles
    ; Only the installed version knows its files. With _?=, the uninstaller runs in place and can be waited for.
    ${If} ${FileExists} "$INSTDIR\uninstall-secret-broker.exe"
        ExecWait '"$INSTDIR\uninstall-secret-broker.exe" /S /UPGRADE _?=$INSTDIR'
    ${EndIf}
    !insertmacro addFiles
    SetOutPath $INSTDIR
    WriteUninstaller "$INSTDIR\uninstall-secret-broker.exe"
    CreateShortcut "$SMPROGRAMS\${PRODUCT}.lnk" "${CONSOLE}"

    WriteRegStr HKCU "${LINK_KEY}" "" "URL:${PRODUCT}"
    WriteRegStr HKCU "${LINK_KEY}" "URL Protocol" ""
    WriteRegStr HKCU "${LINK_KEY}\DefaultIcon" "" "${CONSOLE},0"
    ; After the two dashes, the console reads one word, and never as an option.
    WriteRegStr HKCU "${LINK_KEY}\shell\open\command" "" '"${CONSOLE}" -- "%1"'

    WriteRegStr HKCU "${UNINSTALL_KEY}" DisplayName "${PRODUCT}"
    WriteRegStr HKCU "${UNINSTALL_KEY}" DisplayVersion "${VERSION}"
    WriteRegStr HKCU "${UNINSTALL_KEY}" DisplayIcon "${CONSOLE},0"
    WriteRegStr HKCU "${UNINSTALL_KEY}" Publisher "${PRODUCT}"
    WriteRegStr HKCU "${UNINSTALL_KEY}" InstallLocation $INSTDIR
    WriteRegStr HKCU "${UNINSTALL_KEY}" UninstallString '"$INSTDIR\uninstall-secret-broker.exe"'
    WriteRegStr HKCU "${UNINSTALL_KEY}" QuietUninstallString '"$INSTDIR\uninstall-secret-broker.exe" /S'
    WriteRegDWORD HKCU "${UNINSTALL_KEY}" EstimatedSize ${KIBIBYTES}
    WriteRegDWORD HKCU "${UNINSTALL_KEY}" NoModify 1
    WriteRegDWORD HKCU "${UNINSTALL_KEY}" NoRepair 1
    DeleteRegValue HKCU "${RUN_KEY}" "${PRODUCT}"
SectionEnd

Section /o "Start the console with Windows" autostart
    WriteRegStr HKCU "${RUN_KEY}" "${PRODUCT}" '"${CONSOLE}"'
SectionEnd

Function .onInit
    ${IfNot} ${AtLeastWin10}
        MessageBox MB_ICONSTOP "${PRODUCT} requires Windows 10 or later. Open your server's address in a browser instead." /SD IDOK
        SetErrorLevel 2
        Quit
    ${EndIf}
    ${GetParameters} $0
    ${GetOptions} $0 /AUTOSTART= $1
    ReadRegStr $2 HKCU "${RUN_KEY}" "${PRODUCT}"
    ${If} $1 == 1
        !insertmacro SelectSection ${autostart}
    ${ElseIf} $1 != 0
    ${AndIf} $2 != ""
        !insertmacro SelectSection ${autostart}
    ${EndIf}
FunctionEnd

; Otherwise its user would miss requests after an upgrade that nobody has seen.
Function .onInstSuccess
    ${If} ${Silent}
    ${AndIf} $wasRunning == 1
        Exec '"${CONSOLE}"'
    ${EndIf}
FunctionEnd

; Removes only its own files: the folder may hold others.
Section Uninstall
    !insertmacro freeFiles
    !insertmacro removeFiles
    ${GetParameters} $0
    ClearErrors
    ${GetOptions} $0 /UPGRADE $1
    ${If} ${Errors}
        Delete "$SMPROGRAMS\${PRODUCT}.lnk"
        DeleteRegValue HKCU "${RUN_KEY}" "${PRODUCT}"
        DeleteRegKey HKCU "${LINK_KEY}"
        DeleteRegKey HKCU "${UNINSTALL_KEY}"
        Delete "$INSTDIR\uninstall-secret-broker.exe"
        RMDir $INSTDIR
    ${EndIf}
SectionEnd
