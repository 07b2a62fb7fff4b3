<#-- For tools/package, a line for each library, with tabs: jar, Maven coordinates, licences, home page. -->
<#list dependencyMap as entry>
<#assign p = entry.getKey()>
${p.artifactId}-${p.version}.jar	${p.groupId}:${p.artifactId}:${p.version}	${entry.getValue()?join("; ")}	${p.url!"-"}
</#list>
