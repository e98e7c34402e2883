// Writes target/class-paths/<profile>.txt for each application that pom.xml declares.
// A module has only one set of dependencies, so the running Maven reads the POM again with each profile. Its session
// supplies the modules of this build, and the user's local repository, mirrors, and proxies.

import java.util.concurrent.Callable
import java.util.concurrent.Executors

import org.apache.maven.project.DefaultDependencyResolutionRequest
import org.apache.maven.project.DefaultProjectBuildingRequest
import org.apache.maven.project.ProjectBuilder
import org.apache.maven.project.ProjectDependenciesResolver
import org.eclipse.aether.graph.DependencyFilter

def builder = session.container.lookup(ProjectBuilder)
def resolver = session.container.lookup(ProjectDependenciesResolver)
def runtime = { node, parents -> node.dependency?.scope in ['compile', 'runtime'] } as DependencyFilter
def directory = new File(project.build.directory, 'class-paths')
directory.deleteDir()
directory.mkdirs()

def writeClassPath = { profile ->
	def request = new DefaultProjectBuildingRequest(session.projectBuildingRequest)
	request.activeProfileIds += profile
	request.processPlugins = false
	def application = builder.build(project.file, request).project
	def resolution = new DefaultDependencyResolutionRequest(application, session.repositorySession)
	resolution.resolutionFilter = runtime
	def files = resolver.resolve(resolution).resolvedDependencies*.artifact*.file
	new File(directory, "${profile}.txt").setText(files.join(File.pathSeparator), 'UTF-8')
}

// With an empty local repository, most of the time is spent waiting for downloads.
def executor = Executors.newFixedThreadPool(4)
try {
	def profiles = project.model.profiles*.id - 'tests'
	executor.invokeAll(profiles.collect { profile -> { -> writeClassPath(profile) } as Callable })*.get()
}
finally {
	executor.shutdown()
}
